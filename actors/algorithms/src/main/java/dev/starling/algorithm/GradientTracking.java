package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * Gradient tracking: y_i tracks the global mean gradient and θ steps along y_i, so learners
 * converge to the global optimum even with non-IID data.
 *
 * <pre>
 *  y_i ← Σ_j w_ij·(y_j + g_j − g_j⁻)      g⁻: the previous update's gradient; initially y_i = g_i
 *  x_i ← Σ_j w_ij·(x_j − γ·y_j)
 * </pre>
 *
 * <p>g_i includes the learner's objective scale and γ does not, so that y tracks the gradient of
 * the pooled loss. The mean of all y equals the mean of all g in every round. Each update sends two
 * vectors in sequence, and θ does not move until both are mixed, so the τ local steps of an update
 * act as gradient accumulation over τ mini-batches. The learner's optimizer steps along y. Source:
 * Lin et al., epfml/quasi-global-momentum. Some write-ups evaluate g⁻ at the new model, which
 * breaks the equality of the means.
 */
public final class GradientTracking extends RoundAlgorithm {
  private final ParameterVector tracked = vector();
  private final ParameterVector gradient = vector();
  private final ParameterVector before = vector();
  private final RoundMixing gradients =
      new RoundMixing(RoundMixing.Among.NEIGHBOURS, this::offerGradient, this::takeGradient);
  private final RoundMixing models =
      new RoundMixing(RoundMixing.Among.NEIGHBOURS, this::offerModel, this::takeModel);
  private int steps;
  private double size;
  private double scale = 1;
  private boolean isTracking;

  public GradientTracking(AlgorithmSetup setup) {
    super(setup);
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return round == 0 ? List.of(models) : List.of(gradients, models);
  }

  @Override
  public void observeScale(double changed) {
    scale = changed;
  }

  @Override
  protected void begin(ParameterVector theta) {
    steps = 0;
  }

  /** Accumulates g into the mean gradient of this update, without moving θ. */
  @Override
  protected void move(ParameterVector theta, ParameterVector along, double stepSize) {
    steps++;
    Kernels.scale(1 - 1f / steps, gradient);
    Kernels.axpy((float) scale / steps, along, gradient);
    size = stepSize / scale;
  }

  private void offerGradient(ParameterVector theta, ParameterVector offered) {
    offered.copyFrom(tracked);
    Kernels.axpy(1, gradient, offered);
    Kernels.axpy(-1, before, offered);
  }

  private void takeGradient(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    tracked.copyFrom(mixed);
    before.copyFrom(gradient);
  }

  private void offerModel(ParameterVector theta, ParameterVector offered) {
    if (!isTracking) {
      tracked.copyFrom(gradient);
      before.copyFrom(gradient);
      isTracking = true;
    }
    offered.copyFrom(theta);
    if (hasStepped()) {
      local().step(offered, tracked, size);
    }
  }

  private void takeModel(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    theta.copyFrom(mixed);
  }

  @Override
  public void restart(boolean isFirst) {
    isTracking = false;
  }

  @Override
  protected void checkpoint(StateFields state) {
    steps = state.field(steps);
    size = state.field(size);
    isTracking = state.field(isTracking);
  }
}
