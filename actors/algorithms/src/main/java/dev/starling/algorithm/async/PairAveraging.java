package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * AD-PSGD: after an update, learner i samples a neighbour j, and the two average their models while
 * both keep training.
 *
 * <pre>  e = (x_i − x_j)/2      x_j ← x_j + e      x_i ← x_i − e</pre>
 *
 * <p>i sends its model, and j replies with e. Whatever is added to one model is subtracted from the
 * other, so the sum of all models is preserved regardless of concurrent steps. To survive message
 * loss, j sends the cumulative sum of all its e for i, and i applies the increment. A learner has
 * one outstanding request at a time, or models would oscillate over slow links. A request times out
 * after {@value #LONGEST_WAIT} updates, but a late reply is still applied.
 *
 * <p>Source: facebookresearch/stochastic_gradient_push, gossip/ad_psgd.py. There, both learners
 * lock their models, and a bipartite graph prevents deadlock. Memory: two vectors per neighbour
 * contacted.
 */
public final class PairAveraging extends AsyncAlgorithm {
  static final int LONGEST_WAIT = 8;

  private static final int MODEL = 0;
  private static final int DIFFERENCES = 1;

  private final PeerVectors owed = peerVectors();
  private final CumulativeSums paid;

  /** Updates left until the outstanding request times out; 0 if there is none. */
  private int waitUpdates;

  public PairAveraging(AlgorithmSetup setup) {
    super(setup);
    paid = new CumulativeSums(setup, peerVectors());
  }

  @Override
  public int kinds() {
    return 2;
  }

  @Override
  protected void share(long update, Outbox out) {
    waitUpdates = Math.max(0, waitUpdates - 1);
    if (waitUpdates == 0) {
      for (int target : drawn(update, Math.min(1, topology().degree(self())))) {
        out.add(target, MODEL);
        waitUpdates = LONGEST_WAIT;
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
      // The exchange count gives the sum's age. It saturates below SPAN, so the sum never
      // restarts.
      sum.number = Math.min(sum.number + 1, CumulativeSums.SPAN - 1);
      out.add(source, DIFFERENCES);
      return;
    }
    waitUpdates = 0;
    Kernels.axpy(-1, message.vector(), theta);
  }

  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    return message.kind() == MODEL && super.adopt(theta, message);
  }

  @Override
  public CumulativeSums sumsOf(int kind) {
    return kind == DIFFERENCES ? paid : null;
  }

  /** Clears the outgoing sums, which may be outdated after a restart. */
  @Override
  public void onReturned() {
    waitUpdates = 0;
    owed.clear();
    paid.markUnsure();
  }

  @Override
  protected void checkpoint(StateFields state) {
    waitUpdates = state.field(waitUpdates);
  }

  /** Sets θ ← θ + e and {@code sum} ← {@code sum} + e. Overwrites {@code other}. */
  private static void meet(ParameterVector theta, ParameterVector other, ParameterVector sum) {
    Kernels.axpy(-1, theta, other);
    Kernels.scale(0.5f, other);
    // float32 rounding grows with the sum, so add to θ exactly what the sum grew by.
    Kernels.axpy(1, sum, other);
    Kernels.axpy(-1, other, sum);
    Kernels.axpy(-1, sum, theta);
    sum.copyFrom(other);
  }
}
