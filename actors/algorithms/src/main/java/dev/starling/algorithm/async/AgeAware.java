package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;

/**
 * Epidemic learning with weights that decay with a model's age:
 *
 * <pre>  x_i ← x_i + Σ_j v_j·(x_j − x_i) / (1 + Σ_j v_j)      v_j = e^(−a_j/T)</pre>
 *
 * <p>The sums run over the models received since the last update. The age a_j is the time since
 * sending on a logical clock, the mean of a model's version vector: the updates per learner by
 * which the receiver's model is ahead. It is at least the number of updates that the sender is
 * known to have made since. T is {@code algorithm.age-scale}; T → ∞ gives {@link WaitFreeEpidemic}.
 * Source: arXiv 2606.10774. The paper measures age in seconds, which needs synchronized clocks, and
 * down-weights partially received models; here a model is delivered whole or not at all.
 */
public final class AgeAware extends AsyncAlgorithm {
  public static final Setting AGE_SCALE =
      Setting.ofInt(
          "age-scale",
          4,
          "[1, inf)",
          "T: the age, in updates, at which a model has 1/e of the weight of a new one.");

  private final RunningMean mean = saved(new RunningMean());
  private final double lifetime;

  public AgeAware(AlgorithmSetup setup) {
    super(setup);
    lifetime = setup.settings().getInt(AGE_SCALE);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    mean.add(message, StrictMath.exp(-ageOf(source, message) / lifetime), theta);
  }

  @Override
  public boolean needsLag() {
    return true;
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    mean.reset();
  }
}
