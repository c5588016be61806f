/**
 * One training run from its description to its results, wherever its learners train.
 *
 * <p>{@link dev.starling.ops.training.TrainingRun} is the course of it. Who trains is a {@link
 * dev.starling.ops.training.Trainer}: this process in real or in virtual time, or a standing
 * cluster.
 */
package dev.starling.ops.training;
