/**
 * Synchronous rounds: after each update, all learners mix with their neighbours in that round's
 * graph, as a {@link dev.starling.algorithm.RoundAlgorithm} specifies. A failed or slow learner
 * does not deadlock the others.
 */
package dev.starling.learning.round;
