/**
 * Asynchronous (wait-free) algorithms: a learner sends after each of its own updates and waits for
 * no peer, as a {@link dev.starling.algorithm.async.AsyncAlgorithm} specifies.
 */
package dev.starling.learning.async;
