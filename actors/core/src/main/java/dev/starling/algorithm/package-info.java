/**
 * The algorithms that learners can follow, each in a class that reads like its formula.
 *
 * <p>An {@link dev.starling.algorithm.Optimizer} makes a step from a gradient. What it remembers
 * stays with its learner and is saved with it. A {@link dev.starling.algorithm.RoundAlgorithm} is
 * an optimizer that also says what learners mix after each update. To add one, write a class that
 * reads like its formula, and an entry in {@code registry.BuiltInAlgorithms}.
 */
package dev.starling.algorithm;
