/**
 * Own clocks: a learner sends after each of its own updates and waits for nobody, as a {@link
 * dev.starling.algorithm.async.AsyncAlgorithm} says.
 */
package dev.starling.learning.async;
