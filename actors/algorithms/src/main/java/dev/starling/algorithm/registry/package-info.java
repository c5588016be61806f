/**
 * The registry of algorithms: one {@link dev.starling.algorithm.registry.AlgorithmSpec} for each,
 * with its names, source, capabilities and settings. The configuration, the help texts and the
 * learner all read from here.
 */
package dev.starling.algorithm.registry;
