/**
 * The API for embedding Starling in another program. The public types of this package are stable,
 * and are all that such a program needs.
 *
 * <p>A {@link dev.starling.api.StarlingNode} runs learners in this JVM, standalone or in a cluster.
 * Submit {@link dev.starling.api.TrainingData} in a {@link dev.starling.api.TrainingPlan} to get a
 * {@link dev.starling.api.Training}, which reports progress and yields a {@link
 * dev.starling.api.TrainedModel} for inference.
 *
 * <p>A program with a training loop of its own joins a group as a {@link
 * dev.starling.api.GroupMember}, or with a {@link dev.starling.api.GossipListener} for DL4J.
 */
package dev.starling.api;
