package dev.starling.algorithm.async;

import dev.starling.params.ParameterVector;

/**
 * Fresh gradient, stale neighbours: a learner mixes and steps in one event on its own clock, with
 * the newest models that it holds.
 *
 * <pre>  x_i ← w_ii·x_i + Σ_j w_ij·x̂_j − γ·g_i(x_i)</pre>
 *
 * <p>x̂_j is the newest model that has come from neighbour j, and w_ij that of the graph; the
 * weight of a neighbour that is gone or was never heard goes to x_i. Where the models settle does
 * not depend on delays, losses or speeds: with strongly convex f_i of curvature at most L and 0
 * &lt; γ·L &lt; 2·w_ii an event brings a learner nearer to that point than the farthest of those
 * that it mixes was (our proof). It is where {@code dsgd-awc} settles, beside the common optimum
 * where data differ. Memory: a model of each neighbour.
 *
 * <p>After the abstract of ADSGD, arXiv 2505.10322; the rule is ours.
 */
public final class FreshGradient extends AsyncAlgorithm {
  private final NeighbourModels newest;

  public FreshGradient(AsyncSetup setup) {
    super(setup);
    newest = saved(new NeighbourModels(setup));
  }

  @Override
  protected void begin(ParameterVector theta) {
    newest.mixInto(theta, this::mixed);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    newest.set(source, message);
  }

  @Override
  public void forget(int learner) {
    newest.forget(learner);
    dropped(learner);
  }

  @Override
  public boolean keepsForLater() {
    return true;
  }

  @Override
  public boolean isFairToSpeeds() {
    return true;
  }
}
