/**
 * Who gets which part of the training data: {@link dev.starling.data.partition.Partitioners} turns
 * a name such as {@code dirichlet:0.1} into a {@link dev.starling.data.partition.Partitioner},
 * which deals the samples out to learners.
 */
package dev.starling.data.partition;
