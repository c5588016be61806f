/**
 * Optimizers and decentralised training algorithms, each in a class that reads like its formula.
 *
 * <p>An {@link dev.starling.algorithm.Optimizer} turns a gradient into a step. Its state is local
 * to the learner and is checkpointed with it. An {@link dev.starling.algorithm.Averaging} adds the
 * moving averages of the default algorithms to push gossip.
 *
 * <p>The research algorithms of this package are in the module {@code actors/algorithms}. Their
 * base class {@code RoundAlgorithm} is an optimizer that also defines what learners mix
 * synchronously after each update.
 */
package dev.starling.algorithm;
