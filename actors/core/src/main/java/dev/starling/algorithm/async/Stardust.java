package dev.starling.algorithm.async;

import dev.starling.algorithm.Setting;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * STARDUST as summarised: shorter steps where neighbours move in different directions, momentum,
 * and steps that are applied a little later. Between steps it mixes as {@link FreshGradient} does.
 *
 * <pre>
 *   v_i ← mean over j of ‖u_j − ū‖² / (ε + ‖ū‖²)      m_i ← β·m_i + (1 − β)·g_i
 *   x_i ← x_i − γ·m_i / (1 + κ·v_i), Δ steps later</pre>
 *
 * <p>u_j is how the newest model of neighbour j differs from the one before, and ū the mean of
 * those; v_i is smoothed. κ and β are {@code algorithm.damping} and {@code algorithm.momentum}, and
 * Δ is {@code algorithm.pipeline-depth} − 1. A {@link DelayGuard} keeps late steps short enough.
 * With κ near 0 it ends where {@link FreshGradient} does; else those whose neighbours disagree
 * count for less. Memory: two models of each neighbour, and Δ + 3 vectors.
 *
 * <p>A summary that a machine wrote of the work of Mitra and Ulukus speaks of such a method. They
 * have not published one: the rule is ours, and nothing that it does speaks for or against them.
 */
public final class Stardust extends AsyncAlgorithm {
  public static final Setting PIPELINE_DEPTH =
      Setting.ofInt(
              "pipeline-depth",
              2,
              "[1, inf)",
              "A gradient moves the model this many steps later, less one; 1 applies it at once.")
          .withAlias("every");

  public static final Setting DAMPING =
      Setting.ofDouble(
              "damping",
              0.5,
              "(0, inf)",
              "κ: how much disagreement among the neighbours shortens a step.")
          .withAlias("outer-size");

  public static final Setting MOMENTUM =
      Setting.ofDouble("momentum", 0.9, "[0, 1)", "β: momentum of the gradient.")
          .withAlias("outer-momentum");

  private static final double EPSILON = 1e-12;
  private static final double SMOOTHING = 0.9;

  private final NeighbourModels newest;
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

  public Stardust(AsyncSetup setup) {
    super(setup);
    newest = saved(new NeighbourModels(setup));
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
    newest.mixInto(theta, this::mixed);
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
      Kernels.axpy(-1, newest.of(source), move);
    }
    newest.set(source, message);
  }

  @Override
  public void forget(int learner) {
    newest.forget(learner);
    moves.forget(learner);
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

  @Override
  public void reset() {
    super.reset();
    guard.reset();
    variance = 0;
    steps = 0;
  }

  @Override
  public void save(StateWriter out) {
    super.save(out);
    out.putDouble(variance);
    out.putLong(steps);
    for (double size : sizes) {
      out.putDouble(size);
    }
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    variance = in.getDouble();
    steps = in.getLong();
    for (int slot = 0; slot < sizes.length; slot++) {
      sizes[slot] = in.getDouble();
    }
  }

  /** 0 where fewer than two neighbours have moved. */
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
    // The mean of ‖u_j − ū‖² is that of ‖u_j‖² less ‖ū‖².
    double common = square(Kernels.norm(mean));
    return Math.max(0, squares - common) / (EPSILON + common);
  }

  private static double square(double x) {
    return x * x;
  }
}
