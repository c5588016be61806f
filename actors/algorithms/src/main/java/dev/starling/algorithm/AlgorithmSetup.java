package dev.starling.algorithm;

import dev.starling.algorithm.compress.Compressors;
import dev.starling.topology.Topology;

/**
 * The arguments for creating one learner's instance of an algorithm.
 *
 * @param local the learner's optimizer; the algorithm takes ownership
 * @param parameters length of θ
 * @param seed the run's seed, the same for all learners
 * @param self the learner's index in {@code topology}
 * @param incarnation above 0 for a learner that has restarted
 * @param ages estimates the staleness of received models
 * @param model the layout of θ, and the loss on the learner's data
 */
public record AlgorithmSetup(
    AlgorithmSettings settings,
    Optimizer local,
    int parameters,
    long seed,
    int self,
    int incarnation,
    Topology topology,
    Ages ages,
    LocalModel model) {
  /** Returns a copy without compression, for an algorithm that compresses its own messages. */
  public AlgorithmSetup unpacked() {
    return new AlgorithmSetup(
        settings.compressedBy(Compressors.NONE),
        local,
        parameters,
        seed,
        self,
        incarnation,
        topology,
        ages,
        model);
  }
}
