/**
 * Execution of one training run, from its description to its results.
 *
 * <p>{@link dev.starling.ops.training.TrainingRun} drives the lifecycle. A {@link
 * dev.starling.ops.training.Trainer} does the training: in this process, in real or virtual time,
 * or on a long-running cluster.
 */
package dev.starling.ops.training;
