/**
 * Optimizers and decentralised training algorithms, each in a class that reads like its formula.
 *
 * <p>An {@link dev.starling.algorithm.Optimizer} turns a gradient into a step. Its state is local
 * to the learner and is checkpointed with it. A {@link dev.starling.algorithm.RoundAlgorithm} is an
 * optimizer that also defines what learners mix synchronously after each update. To add an
 * algorithm, write its class and an entry in {@code registry.BuiltInAlgorithms}.
 */
package dev.starling.algorithm;
