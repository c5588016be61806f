package dev.starling.algorithm.robust;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.BitSet;
import java.util.List;

/**
 * Base class of rules that take a weighted sum of the models, with weights derived from their
 * pairwise distances.
 */
abstract class WeighedMixing implements RobustRule {

  /**
   * Returns weights that sum to 1: first the local model's, then the peers'.
   *
   * @param models pairwise distances, indexed in the same order
   * @param graph the graph's weights of the peers only
   */
  abstract double[] weigh(ModelDistances models, double[] graph);

  @Override
  public final BitSet mix(ParameterVector theta, List<ParameterVector> others, double[] weights) {
    double[] chosen = weigh(new ModelDistances(theta, others), weights);
    BitSet used = new BitSet();
    Kernels.scale((float) chosen[0], theta);
    for (int other = 0; other < others.size(); other++) {
      if (chosen[other + 1] != 0) {
        Kernels.axpy((float) chosen[other + 1], others.get(other), theta);
        used.set(other);
      }
    }
    return used;
  }
}
