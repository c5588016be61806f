package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * Stochastic Gradient Push: learners push shares of their model and of a push-sum weight, which
 * preserves the average even on directed graphs.
 *
 * <pre>
 *   z_i = x_i/w_i      x_i ← x_i − γ·g_i(z_i)      each target gets a share of both x_i and w_i
 * </pre>
 *
 * <p>w starts at 1. With s targets each share is 1/(s + 1), and received shares are added. θ stores
 * the de-biased model z, which sending leaves unchanged: a step is z_i ← z_i − (γ/w_i)·g_i(z_i),
 * and receiving (x, w) gives z_i ← (w_i·z_i + x)/(w_i + w). The totals of x and w are conserved,
 * counting mass in transit. A message carries the cumulative sum sent to its target, and the target
 * applies the increment, so the next message makes up for a lost one: see {@link CumulativeSums}.
 * The mass of a learner that leaves is lost.
 *
 * <p>Source: facebookresearch/stochastic_gradient_push, gossip/gossiper.py. There, learners send in
 * lockstep and w stays near 1. Here a fast learner would push away nearly all its weight and then
 * take huge steps, so it keeps at least {@value #LEAST_WEIGHT}. Memory: two vectors per neighbour
 * sent to or heard from.
 */
public final class PushSum extends AsyncAlgorithm {
  static final double LEAST_WEIGHT = 0.25;

  private static final double POOR = 0.5;

  /**
   * If mass may have been lost, a weight that stays below {@link #POOR} for this many updates is
   * reset to 1.
   */
  static final int LONGEST_POOR = 32;

  /**
   * The cumulative weight sent to one target at which its sum restarts, before float32 loses
   * precision.
   */
  static final double FULL = 256;

  /** How often a full sum is resent unchanged before it restarts, so that one copy gets through. */
  static final int REPEATS = 16;

  private final PeerVectors given = peerVectors();
  private final CumulativeSums taken;
  private double weight = 1;
  private double sentShare;
  private int poorFor;

  /** Whether mass may have been lost because a learner left or restarted. */
  private boolean isLossy;

  public PushSum(AlgorithmSetup setup) {
    super(setup);
    taken = new CumulativeSums(setup, peerVectors());
    isLossy = setup.incarnation() > 0;
  }

  /** Returns the push-sum weight w. */
  double weight() {
    return weight;
  }

  /** Returns the cumulative sums sent to each neighbour. */
  PeerVectors given() {
    return given;
  }

  /** Returns the cumulative sums received from each neighbour. */
  PeerVectors taken() {
    return taken.all();
  }

  @Override
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    super.move(theta, gradient, size / weight);
  }

  @Override
  protected int[] targets(long update) {
    poorFor = isLossy && weight < POOR ? poorFor + 1 : 0;
    if (poorFor >= LONGEST_POOR) {
      weight = 1;
      poorFor = 0;
    }
    int[] targets = super.targets(update);
    sentShare = weight / (targets.length + 1);
    return targets;
  }

  @Override
  public void write(int target, ParameterVector theta, Contents message) {
    PeerVectors.Kept sum = given.of(target);
    if (sum.number % CumulativeSums.SPAN < FULL) {
      give(theta, sum, message.vector());
    } else if (++sum.version > REPEATS) {
      double next = sum.number - sum.number % CumulativeSums.SPAN + CumulativeSums.SPAN;
      sum.clear();
      sum.number = next;
      give(theta, sum, message.vector());
    }
    message.vector().copyFrom(sum.vector);
    message.setNumber(sum.number);
  }

  @Override
  public CumulativeSums sumsOf(int kind) {
    return taken;
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    double before = weight;
    weight += message.number();
    Kernels.scale((float) (before / weight), theta);
    Kernels.axpy((float) (1 / weight), message.vector(), theta);
  }

  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    if (message.number() <= 0) {
      return false;
    }
    theta.copyFrom(message.vector());
    Kernels.scale((float) (1 / message.number()), theta);
    return true;
  }

  @Override
  public void forget(int learner) {
    isLossy = true;
  }

  @Override
  public void onReturned() {
    isLossy = true;
    weight = 1;
    given.clear();
    taken.markUnsure();
  }

  @Override
  protected void checkpoint(StateFields state) {
    weight = state.field(weight);
    poorFor = state.field(poorFor);
    isLossy = state.field(isLossy);
  }

  /** Moves a share of the model and weight into {@code sum}; {@code scratch} is as long as θ. */
  private void give(ParameterVector theta, PeerVectors.Kept sum, ParameterVector scratch) {
    double before = weight;
    weight -= Math.max(0, Math.min(sentShare, weight - LEAST_WEIGHT));
    sum.number += before - weight;
    // float32 rounding grows with the sum, so subtract exactly what the sum grew by.
    scratch.copyFrom(sum.vector);
    Kernels.axpy((float) (before - weight), theta, sum.vector);
    Kernels.axpy(-1, sum.vector, scratch);
    Kernels.scale((float) (before / weight), theta);
    Kernels.axpy((float) (1 / weight), scratch, theta);
  }
}
