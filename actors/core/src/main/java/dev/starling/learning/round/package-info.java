/**
 * Rounds: all learners mix after each update, with those whom the graph gives them in that round,
 * as a {@link dev.starling.algorithm.RoundAlgorithm} says. None hangs when one is lost or slow.
 */
package dev.starling.learning.round;
