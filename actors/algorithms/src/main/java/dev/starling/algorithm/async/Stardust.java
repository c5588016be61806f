package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * STARDUST, reconstructed from a summary: momentum, delayed steps, and a learning rate that is
 * damped when neighbours move in different directions. Mixes between steps like {@link
 * FreshGradient}.
 *
 * <pre>
 *   v_i ← mean over j of ‖u_j − ū‖² / (ε + ‖ū‖²)      m_i ← β·m_i + (1 − β)·g_i
 *   x_i ← x_i − γ·m_i / (1 + κ·v_i), Δ steps later</pre>
 *
 * <p>u_j is the difference between the last two models of neighbour j, and ū is the mean of those
 * differences; v_i is exponentially smoothed. κ is {@code algorithm.damping}, β is {@code
 * algorithm.momentum}, and Δ is {@code algorithm.pipeline-depth} − 1. A {@link DelayGuard} keeps
 * the delayed steps stable. With κ near 0 the fixed point is that of {@link FreshGradient};
 * otherwise learners whose neighbours disagree get less weight. Memory: two models per neighbour,
 * and Δ + 3 vectors.
 *
 * <p>A machine-generated summary of the work of Mitra and Ulukus describes such a method, but they
 * have not published one. The update rule is ours, and its results say nothing about their work.
 */
public final class Stardust extends NeighbourMixing {
  public static final Setting PIPELINE_DEPTH =
      Setting.ofInt(
          "pipeline-depth",
          2,
          "[1, inf)",
          "A gradient moves the model this many steps later, less one; 1 applies it at once.");

  public static final Setting DAMPING =
      Setting.ofDouble(
          "damping",
          0.5,
          "(0, inf)",
          "κ: how much disagreement among the neighbours shortens a step.");

  public static final Setting MOMENTUM =
      Setting.ofDouble("momentum", 0.9, "[0, 1)", "β: momentum of the gradient.");

  private static final double EPSILON = 1e-12;
  private static final double SMOOTHING = 0.9;

  private final PeerVectors moves = peerVectors();
  private final ParameterVector momentum = vector();
  private final ParameterVector mean = vector();
  private final List<ParameterVector> late = new ArrayList<>();
  private final double[] sizes;
  private final DelayGuard guard;
  private final double kappa;
  private final double kept;
  private double variance;
  private long steps;

  public Stardust(AlgorithmSetup setup) {
    super(setup);
    guard = saved(new DelayGuard(setup.parameters()));
    kappa = setup.settings().getDouble(DAMPING);
    kept = setup.settings().getDouble(MOMENTUM);
    sizes = new double[setup.settings().getInt(PIPELINE_DEPTH) - 1];
    while (late.size() < sizes.length) {
      late.add(vector());
    }
  }

  @Override
  protected void begin(ParameterVector theta) {
    mixInto(theta);
    variance = SMOOTHING * variance + (1 - SMOOTHING) * varianceOfMoves();
  }

  @Override
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    guard.look(theta, gradient);
    Kernels.scale((float) kept, momentum);
    Kernels.axpy((float) (1 - kept), gradient, momentum);
    double chosen = guard.bound(size / (1 + kappa * variance), sizes.length);
    if (sizes.length == 0) {
      super.move(theta, momentum, chosen);
      return;
    }
    int slot = (int) (steps % sizes.length);
    if (steps >= sizes.length) {
      super.move(theta, late.get(slot), sizes[slot]);
    }
    late.get(slot).copyFrom(momentum);
    sizes[slot] = chosen;
    steps++;
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    if (newest.has(source)) {
      ParameterVector move = moves.of(source).vector;
      move.copyFrom(message.vector());
      Kernels.axpy(-1, newest.of(source).vector, move);
    }
    super.take(theta, source, message, out);
  }

  @Override
  public void forget(int learner) {
    super.forget(learner);
    moves.forget(learner);
  }

  /** Also discards the momentum and the delayed steps, which belong to the outdated model. */
  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    reset();
    return super.adopt(theta, message);
  }

  @Override
  public void onReturned() {
    super.onReturned();
    moves.clear();
  }

  @Override
  public boolean correctsForSpeed() {
    return true;
  }

  @Override
  public void reset() {
    super.reset();
    guard.reset();
    variance = 0;
    steps = 0;
  }

  @Override
  protected void checkpoint(StateFields state) {
    variance = state.field(variance);
    steps = state.field(steps);
    Arrays.setAll(sizes, slot -> state.field(sizes[slot]));
  }

  /** Returns the relative variance of the neighbours' moves; 0 if fewer than two have moved. */
  private double varianceOfMoves() {
    Collection<PeerVectors.Kept> all = moves.all();
    if (all.size() < 2) {
      return 0;
    }
    mean.fill(0);
    double squares = 0;
    for (PeerVectors.Kept each : all) {
      Kernels.axpy(1f / all.size(), each.vector, mean);
      squares += square(Kernels.norm(each.vector)) / all.size();
    }
    // mean ‖u_j − ū‖² = mean ‖u_j‖² − ‖ū‖².
    double common = square(Kernels.norm(mean));
    return Math.max(0, squares - common) / (EPSILON + common);
  }

  private static double square(double x) {
    return x * x;
  }
}
