/**
 * IID and non-IID partitioning of the training set. {@link
 * dev.starling.data.partition.Partitioners} parses a name such as {@code dirichlet:0.1} into a
 * {@link dev.starling.data.partition.Partitioner}, which assigns the samples to learners.
 */
package dev.starling.data.partition;
