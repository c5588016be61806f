package dev.starling.algorithm.async;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * AD-PSGD: after an update a learner i draws one neighbour j, and both take the mean of their
 * models, while both train on.
 *
 * <pre>  e = (x_i − x_j)/2      x_j ← x_j + e      x_i ← x_i − e</pre>
 *
 * <p>i sends its model, and j answers with e. All that is added to one model is taken from another,
 * so the sum of all stays what it is, whatever steps either makes meanwhile. So that it does when
 * messages are lost, too, j tells the sum of all e that i ever had from it, and i takes what is new
 * to it. A learner has one question open at a time, or models would swing over slow links. It gives
 * up waiting after {@value #LONGEST_WAIT} updates, and takes the answer whenever it comes.
 *
 * <p>Source: facebookresearch/stochastic_gradient_push, gossip/ad_psgd.py. There both lock their
 * models, on a graph of two colours so that none waits in a circle. Memory: two vectors for each
 * neighbour that was met.
 */
public final class PairAveraging extends AsyncAlgorithm {
  static final int LONGEST_WAIT = 8;

  private static final int MODEL = 0;
  private static final int DIFFERENCES = 1;

  private final PeerVectors owed = peerVectors();
  private final CumulativeSums paid;

  /** Updates for which an answer may still come before another is asked; 0 if none is open. */
  private int patience;

  public PairAveraging(AsyncSetup setup) {
    super(setup);
    paid = saved(new CumulativeSums(setup));
  }

  @Override
  public int kinds() {
    return 2;
  }

  @Override
  protected void share(long update, Outbox out) {
    patience = Math.max(0, patience - 1);
    if (patience == 0) {
      for (int target : drawn(update, Math.min(1, topology().degree(self())))) {
        out.add(target, MODEL);
        patience = LONGEST_WAIT;
      }
    }
  }

  @Override
  public void write(int target, ParameterVector theta, Contents message) {
    if (message.kind() == MODEL) {
      message.vector().copyFrom(theta);
    } else {
      message.vector().copyFrom(owed.of(target).vector);
      message.setNumber(owed.of(target).number);
    }
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    if (message.kind() == MODEL) {
      PeerVectors.Kept sum = owed.of(source);
      meet(theta, message.vector(), sum.vector);
      // How often they have met tells how old the sum is; it never begins anew.
      sum.number = Math.min(sum.number + 1, CumulativeSums.SPAN - 1);
      out.add(source, DIFFERENCES);
      return;
    }
    patience = 0;
    Kernels.axpy(-1, message.vector(), theta);
  }

  @Override
  public CumulativeSums sumsOf(int kind) {
    return kind == DIFFERENCES ? paid : null;
  }

  /** Whoever comes back owes nothing that it knows of. */
  @Override
  public void onReturned() {
    patience = 0;
    owed.clear();
    paid.doubt();
  }

  @Override
  public void save(StateWriter out) {
    super.save(out);
    out.putInt(patience);
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    patience = in.getInt();
  }

  /** θ ← θ + e and {@code sum} ← {@code sum} + e; {@code other} is of no use afterwards. */
  private static void meet(ParameterVector theta, ParameterVector other, ParameterVector sum) {
    Kernels.axpy(-1, theta, other);
    Kernels.scale(0.5f, other);
    // The larger a sum, the coarser is float32: what it grows by is what is added.
    Kernels.axpy(1, sum, other);
    Kernels.axpy(-1, other, sum);
    Kernels.axpy(-1, sum, theta);
    sum.copyFrom(other);
  }
}
