package dev.starling.algorithm;

import dev.starling.algorithm.compress.Compressors;
import dev.starling.params.LayerRange;
import dev.starling.topology.Topology;
import java.util.List;

/**
 * The arguments for creating one learner's instance of an algorithm.
 *
 * @param local the learner's optimizer; the algorithm takes ownership
 * @param parameters length of θ
 * @param seed the run's seed, the same for all learners
 * @param self the learner's index in {@code topology}
 * @param incarnation above 0 for a learner that has restarted
 * @param ages estimates the staleness of received models
 * @param layers the layers of θ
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
    List<LayerRange> layers) {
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
        layers);
  }
}
