package dev.starling.algorithm.async;

import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;

/**
 * Epidemic gossip in which old models count for less:
 *
 * <pre>  x_i ← x_i + Σ_j v_j·(x_j − x_i) / (1 + Σ_j v_j)      v_j = e^(−a_j/T)</pre>
 *
 * <p>over the models that have come since the last update. a_j is the age of a model in updates: as
 * many as its learner is known to have made since, by way of others too. T is {@code
 * algorithm.age-scale}; without end it would be {@link WaitFreeEpidemic}. Source: arXiv 2606.10774,
 * where ages are in seconds, which take clocks that agree, and where a model of which only a part
 * has come is mixed with a lower weight; here it comes whole or not at all.
 */
public final class AgeAware extends AsyncAlgorithm {
  public static final Setting AGE_SCALE =
      Setting.ofInt(
              "age-scale",
              4,
              "[1, inf)",
              "T: the age, in updates, at which a model has 1/e of the weight of a new one.")
          .withAlias("every");

  private final RunningMean mean = saved(new RunningMean());
  private final double lifetime;

  public AgeAware(AsyncSetup setup) {
    super(setup);
    lifetime = setup.settings().getInt(AGE_SCALE);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    double age = updatesSince(source, message.version());
    mean.add(message, StrictMath.exp(-age / lifetime), theta);
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    mean.reset();
  }
}
