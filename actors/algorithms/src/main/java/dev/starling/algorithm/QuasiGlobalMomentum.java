package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * QG-DmSGD: momentum built from the displacement of the mixed model, which is nearly the same for
 * all learners and needs no extra communication.
 *
 * <pre>
 *  y_i = x_i − γ·(g_i + β·m_i)      x_i⁺ = Σ_j w_ij·y_j
 *  m_i ← β·m_i + (1 − β)·(x_i − x_i⁺)/γ
 * </pre>
 *
 * <p>β is {@code algorithm.momentum}. With several local steps per update, γ in the last line is
 * the sum of their learning rates. Source: Lin et al., "Quasi-global momentum"
 * (epfml/quasi-global-momentum).
 *
 * <p>The benchmark of Aketi et al. (aparna-aketi/global_update_tracking) publishes another rule
 * under this name, {@link #HEAVY_BALL}: m_i ← (y_i⁻ − y_i)/γ, where y_i⁻ is the previous round's
 * y_i.
 */
public final class QuasiGlobalMomentum extends RoundAlgorithm {
  public static final Setting MOMENTUM =
      Setting.ofDouble("momentum", 0.9, "[0, 1)", "β of the quasi-global momentum.");
  public static final Setting HEAVY_BALL =
      Setting.ofInt(
          "heavy-ball",
          0,
          "[0, 1]",
          "1 makes the momentum the last move of the sent model, as in the code of Aketi et al. 2023.");

  private final boolean isHeavyBall;
  private final float momentum;
  private final ParameterVector way = vector();
  private final ParameterVector start = vector();
  private final List<RoundMixing> mixings =
      List.of(RoundMixing.ofModels(RoundMixing.Among.NEIGHBOURS, this::take));
  private double moved;
  private boolean hasSent;

  public QuasiGlobalMomentum(AlgorithmSetup setup) {
    super(setup);
    momentum = (float) setup.settings().getDouble(MOMENTUM);
    isHeavyBall = setup.settings().getInt(HEAVY_BALL) == 1;
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return mixings;
  }

  @Override
  protected void begin(ParameterVector theta) {
    if (!isHeavyBall || !hasSent) {
      start.copyFrom(theta);
    }
    moved = 0;
  }

  @Override
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    super.move(theta, gradient, size);
    Kernels.axpy((float) -size * momentum, way, theta);
    moved += size;
  }

  private void take(ParameterVector theta, ParameterVector mixed) {
    ParameterVector end = isHeavyBall ? theta : mixed;
    float kept = isHeavyBall ? 0 : momentum;
    Kernels.scale(kept, way);
    if (moved > 0) {
      float share = (float) ((1 - kept) / moved);
      Kernels.axpy(share, start, way);
      Kernels.axpy(-share, end, way);
    }
    // Set here too, because begin() is not called for a round that has no local step.
    start.copyFrom(end);
    theta.copyFrom(mixed);
    moved = 0;
    hasSent = true;
  }

  @Override
  public void restart(boolean isFirst) {
    hasSent = false;
  }

  @Override
  protected void checkpoint(StateFields state) {
    moved = state.field(moved);
    if (isHeavyBall) {
      hasSent = state.field(hasSent);
    }
  }
}
