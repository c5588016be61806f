/**
 * Own clocks: a learner sends after each of its own updates and waits for nobody, as a {@link
 * dev.starling.algorithm.async.ClockAlgorithm} says.
 */
package dev.starling.learning.async;
