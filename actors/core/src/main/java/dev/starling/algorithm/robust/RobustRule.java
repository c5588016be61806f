package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import java.util.BitSet;
import java.util.List;

/** Mixes a model with those of others, of which a few may be anything. Used by one thread. */
public interface RobustRule {
  /**
   * θ becomes what the rule makes of it and the others.
   *
   * @param others each as long as {@code theta}, in any order; only read
   * @param weights w_ij that the graph gives to each of them, for rules that ask for it
   * @return which of the others θ has a part of now
   */
  BitSet mix(ParameterVector theta, List<ParameterVector> others, double[] weights);
}
