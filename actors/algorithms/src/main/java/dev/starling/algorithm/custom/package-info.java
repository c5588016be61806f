/**
 * The interfaces for a user's own algorithm, selected by {@code --algorithm class:NAME}. The Python
 * package mirrors them in {@code _algorithms.py}, so change both together. See docs/extending.md.
 *
 * <p>A class implements {@code GossipAlgorithm}, {@code AsynchronousAlgorithm} or {@code
 * SynchronousAlgorithm}. {@code CustomAlgorithm} has the methods that these share, and the class
 * gets an {@code AlgorithmContext}. {@code ParameterVector} has {@code length}, {@code get}, {@code
 * set}, {@code fill} and {@code copyFrom}, and {@code Kernels} has {@code axpy}, {@code scale},
 * {@code dot} and {@code norm}.
 *
 * <ul>
 *   <li>{@code Setting.ofDouble} and {@code Setting.ofInt} declare settings, which become keys
 *       under {@code algorithm}.
 *   <li>A {@code Metric} becomes a name for an experiment's {@code measure} and {@code against}.
 *       Arms of other algorithms have no value for it.
 *   <li>Under gossip and asynchronous algorithms, a learner that has finished training goes on
 *       sending and receiving while others still train.
 *   <li>For a {@code GossipAlgorithm}, the controller between machines ({@code gossip.control}) is
 *       off, so messages are never compressed and updates never lengthened. Learners that run as
 *       fast as they can may therefore outrun their links and miss the target; {@code
 *       --update-rate} slows them.
 *   <li>A {@code SynchronousAlgorithm} needs a graph that preserves the mean.
 *   <li>A latency of 1 s at 20 updates per second gives a mean message age of about 20. Without
 *       latency, a message from a learner with a stale model also has an age above 0.
 * </ul>
 *
 * <p><b>Experimental:</b> not covered by the compatibility promise; may change between releases.
 */
package dev.starling.algorithm.custom;
