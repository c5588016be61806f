package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.topology.Topology;

/**
 * What an algorithm on own clocks is made with.
 *
 * @param settings what the user chose
 * @param local the learner's optimizer; becomes the algorithm's
 * @param parameters length of θ
 * @param seed of the run, the same for all learners
 * @param self which learner of {@code topology} it is for
 * @param incarnation above 0 for a learner that has come back
 * @param ages of what comes from others
 */
public record AsyncSetup(
    AlgorithmSettings settings,
    Optimizer local,
    int parameters,
    long seed,
    int self,
    int incarnation,
    Topology topology,
    Ages ages) {
  /** The same for an algorithm that does its own packing. */
  AsyncSetup unpacked() {
    return new AsyncSetup(
        settings.packedBy(Compressors.NONE),
        local,
        parameters,
        seed,
        self,
        incarnation,
        topology,
        ages);
  }
}
