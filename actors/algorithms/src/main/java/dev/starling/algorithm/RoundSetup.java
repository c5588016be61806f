package dev.starling.algorithm;

import dev.starling.params.LayerRange;
import dev.starling.topology.Topology;
import java.util.List;

/**
 * The arguments for creating one learner's instance of a synchronous algorithm.
 *
 * @param local the learner's optimizer; the algorithm takes ownership
 * @param parameters length of θ
 * @param seed of the run, the same for all learners
 * @param self the learner's number in {@code topology}
 * @param layers the layers of θ
 */
public record RoundSetup(
    AlgorithmSettings settings,
    Optimizer local,
    int parameters,
    long seed,
    int self,
    Topology topology,
    List<LayerRange> layers) {}
