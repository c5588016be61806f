package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.params.ParameterVector;

/**
 * Asynchronous decentralised SGD with a fresh gradient and stale neighbour models: a learner mixes
 * the newest models it holds and takes a step in one event.
 *
 * <pre>  x_i ← w_ii·x_i + Σ_j w_ij·x̂_j − γ·g_i(x_i)</pre>
 *
 * <p>x̂_j is the newest model received from neighbour j, and w_ij is the graph's weight; the weight
 * of a neighbour that has left or never sent goes to x_i. The fixed point does not depend on
 * delays, message loss or speeds: for strongly convex f_i with curvature at most L and 0 &lt; γ·L
 * &lt; 2·w_ii, each event leaves a learner closer to the fixed point than the farthest model it
 * mixed (our proof). The fixed point is that of {@code dsgd-awc}, which is off the global optimum
 * for non-IID data. Memory: one model per neighbour.
 *
 * <p>Based on the abstract of ADSGD, arXiv 2505.10322; the update rule is ours.
 */
public final class FreshGradient extends NeighbourMixing {

  public FreshGradient(AlgorithmSetup setup) {
    super(setup);
  }

  @Override
  protected void begin(ParameterVector theta) {
    mixInto(theta);
  }

  @Override
  public boolean correctsForSpeed() {
    return true;
  }
}
