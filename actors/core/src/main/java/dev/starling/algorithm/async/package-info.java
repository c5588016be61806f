/**
 * Algorithms on clocks of their own: every learner trains, sends and mixes when it is ready, and
 * waits for nobody. One is a class that extends {@link
 * dev.starling.algorithm.async.AsyncAlgorithm}, and an entry in {@code registry.BuiltInAlgorithms}.
 * Push gossip and the difference exchange, which mix models frame by frame as they come, are in
 * {@code dev.starling.learning}.
 */
package dev.starling.algorithm.async;
