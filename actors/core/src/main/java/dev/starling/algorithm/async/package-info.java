/**
 * Asynchronous (wait-free) algorithms: each learner trains, sends and mixes at its own pace. To add
 * one, extend {@link dev.starling.algorithm.async.AsyncAlgorithm} and add an entry to {@code
 * registry.BuiltInAlgorithms}. Push gossip and the difference exchange, which mix models frame by
 * frame on arrival, are in {@code dev.starling.learning}.
 */
package dev.starling.algorithm.async;
