package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import java.util.BitSet;
import java.util.List;

/**
 * An aggregation rule for a local model and its peers' models, a few of which may be Byzantine.
 * Used by one thread.
 */
public interface RobustRule {
  /**
   * Replaces θ with the aggregate of θ and {@code others}.
   *
   * @param others the peers' models, each as long as {@code theta}, in any order; only read
   * @param weights the graph's weight w_ij of each peer, for rules that use it
   * @return the indices in {@code others} of the models that contributed to θ
   */
  BitSet mix(ParameterVector theta, List<ParameterVector> others, double[] weights);
}
