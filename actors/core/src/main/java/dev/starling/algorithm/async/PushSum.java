package dev.starling.algorithm.async;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Stochastic Gradient Push: learners give away parts of their model and of a weight, so that the
 * mean is kept on graphs of one-way edges, too.
 *
 * <pre>
 *   z_i = x_i/w_i      x_i ← x_i − γ·g_i(z_i)      of both x_i and w_i, each target gets a share
 * </pre>
 *
 * <p>w begins at 1. With s targets a share is 1/(s + 1), and what comes is added. θ is z, on which
 * giving has no effect: z_i ← z_i − (γ/w_i)·g_i(z_i), and with what comes z_i ← (w_i·z_i + x)/(w_i
 * + w). The sums of all x and all w stay what they are, with what is on its way: a message tells
 * all that its sender has given to that target so far, and the target takes what is new to it, so
 * that a lost message comes with the next one: see {@link CumulativeSums}. What a learner holds is
 * lost with it.
 *
 * <p>Source: facebookresearch/stochastic_gradient_push, gossip/gossiper.py. There, learners send in
 * step, and w stays near 1. Here one that trains faster than others would give nearly all away, and
 * then make huge steps: it keeps {@value #LEAST_WEIGHT} at least. Memory: two vectors for each
 * neighbour that was sent to or heard.
 */
public final class PushSum extends AsyncAlgorithm {
  static final double LEAST_WEIGHT = 0.25;

  private static final double POOR = 0.5;

  /** Updates after which one that is poor has 1 again, once somebody has gone with what it held. */
  static final int LONGEST_POOR = 32;

  /** The weight that was given to one target when its sum begins anew, before float32 is coarse. */
  static final double FULL = 256;

  /** Messages that tell a full sum and give nothing: one of them will arrive. */
  static final int REPEATS = 16;

  private final PeerVectors given = peerVectors();
  private final CumulativeSums taken;
  private double weight = 1;
  private double gift;
  private int poorFor;

  /** Whether weight may have been lost, with a learner that has gone or come back. */
  private boolean isLossy;

  public PushSum(AsyncSetup setup) {
    super(setup);
    taken = saved(new CumulativeSums(setup));
    isLossy = setup.incarnation() > 0;
  }

  /** w. */
  double weight() {
    return weight;
  }

  /** What each neighbour was ever given. */
  PeerVectors given() {
    return given;
  }

  /** What was ever taken from each. */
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
    gift = weight / (targets.length + 1);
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
  public void forget(int learner) {
    isLossy = true;
  }

  @Override
  public void onReturned() {
    isLossy = true;
    weight = 1;
    given.clear();
    taken.doubt();
  }

  @Override
  public void save(StateWriter out) {
    super.save(out);
    out.putDouble(weight);
    out.putInt(poorFor);
    out.putInt(isLossy ? 1 : 0);
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    weight = in.getDouble();
    poorFor = in.getInt();
    isLossy = in.getInt() == 1;
  }

  /** Moves a part of model and weight into {@code sum}; {@code scratch} is as long as θ. */
  private void give(ParameterVector theta, PeerVectors.Kept sum, ParameterVector scratch) {
    double before = weight;
    weight -= Math.max(0, Math.min(gift, weight - LEAST_WEIGHT));
    sum.number += before - weight;
    // The larger a sum, the coarser is float32: what was added is what is gone from here.
    scratch.copyFrom(sum.vector);
    Kernels.axpy((float) (before - weight), theta, sum.vector);
    Kernels.axpy(-1, sum.vector, scratch);
    Kernels.scale((float) (before / weight), theta);
    Kernels.axpy((float) (1 / weight), scratch, theta);
  }
}
