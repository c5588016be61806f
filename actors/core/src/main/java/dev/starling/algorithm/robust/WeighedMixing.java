package dev.starling.algorithm.robust;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.BitSet;
import java.util.List;

/**
 * A rule that takes a weighted sum of the models, with weights that follow from how far they lie
 * apart.
 */
abstract class WeighedMixing implements RobustRule {

  /**
   * The weights of the mix, whose sum is 1: that of the own model, then those of the others.
   *
   * @param models counted in that way too
   * @param graph weights of the others alone, from the graph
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
