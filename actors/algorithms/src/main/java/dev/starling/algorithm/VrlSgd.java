package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * Variance-reduced local SGD: {@link LocalSgd} with a drift correction h_i, which estimates how a
 * learner's gradient differs from the mean gradient. The correction removes the bias that local SGD
 * has with non-IID data, and costs no further vector on the link.
 *
 * <pre>
 *  x_i ← x_i − γ·(s_i·g_i − h_i)      every H updates:  h_i ← h_i + (x̄ − x_i)/Γ,  x_i ← x̄
 * </pre>
 *
 * <p>x̄ is the mean model, s_i the learner's objective scale, and Γ the sum of γ over the period.
 * The corrections leave the objective unchanged only while they sum to zero. So γ excludes s_i, and
 * the learners average 1/Γ before their models, since a schedule by time gives each learner other
 * rates. A membership change resets all corrections. The correction bypasses the learner's
 * optimizer. Source: Liang et al. 2019, "Variance reduced local SGD with lower communication
 * complexity".
 */
public final class VrlSgd extends RoundAlgorithm {
  private final int every;
  private final ParameterVector correction = vector();
  private final List<RoundMixing> mixings =
      List.of(
          RoundMixing.ofNumber(RoundMixing.Among.EVERYBODY, this::ownGain, this::takeGain),
          RoundMixing.ofModels(RoundMixing.Among.EVERYBODY, this::takeMean));

  private double scale = 1;

  /** This learner's Γ so far. */
  private double rateSum;

  /** The learners' mean of 1/Γ. */
  private double gain;

  /** False from a membership change to the next average, when models differ not only by drift. */
  private boolean measuresDrift = true;

  public VrlSgd(AlgorithmSetup setup) {
    super(setup, /* hasSchedule= */ setup.settings().getInt(LocalSgd.SYNC_PERIOD) > 1);
    every = setup.settings().getInt(LocalSgd.SYNC_PERIOD);
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return (round + 1) % every == 0 ? mixings : List.of();
  }

  @Override
  public void observeScale(double changed) {
    scale = changed;
  }

  @Override
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    local().step(theta, gradient, size);
    double rate = size / scale;
    Kernels.axpy((float) rate, correction, theta);
    rateSum += rate;
  }

  /** Returns 1/Γ, or 0 if the learner has not stepped, for example after it has finished. */
  private double ownGain() {
    return rateSum > 0 ? 1 / rateSum : 0;
  }

  private void takeGain(double mean) {
    gain = mean;
  }

  private void takeMean(ParameterVector theta, ParameterVector mean) {
    if (measuresDrift) {
      // Subtracts first, because a large gain would magnify the rounding errors of two products.
      Kernels.axpy(-1, mean, theta);
      Kernels.axpy((float) -gain, theta, correction);
    }
    theta.copyFrom(mean);
    rateSum = 0;
    measuresDrift = true;
  }

  @Override
  public void restart(boolean isFirst) {
    correction.fill(0);
    measuresDrift = isFirst;
  }

  @Override
  protected void checkpoint(StateFields state) {
    scale = state.field(scale);
    rateSum = state.field(rateSum);
  }
}
