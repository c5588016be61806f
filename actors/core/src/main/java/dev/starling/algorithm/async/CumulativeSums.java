package dev.starling.algorithm.async;

import dev.starling.params.Kernels;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * What each source says that it has given this learner so far, in place of what it gives now: so a
 * message makes up for those that were lost before it. A sum begins at 0 with each life of its
 * source, and with each {@value #SPAN} of the number that goes with it. Used by one thread.
 */
public final class CumulativeSums implements SavedPart {
  static final double SPAN = 1 << 16;

  /** The number of a sum of which a former life of this learner may have taken more. */
  private static final double UNSURE = -1;

  /** Up to this number the source of a sum may have come back as late as this learner. */
  private static final double YOUNG = 4;

  private final PeerVectors sums;
  private final boolean isBack;

  CumulativeSums(AsyncSetup setup) {
    sums = new PeerVectors(setup.parameters());
    isBack = setup.incarnation() > 0;
  }

  /**
   * Leaves in {@code message}, which tells a sum, what is new in it.
   *
   * @return false where nobody can tell what that is; from the next message on one can
   */
  public boolean open(int source, Contents message) {
    boolean isFirst = isBack && !sums.has(source);
    PeerVectors.Kept sum = sums.of(source);
    boolean isUnsure = isFirst || (sum.number == UNSURE && message.number() > YOUNG);
    if (message.life() < sum.life) {
      return false;
    }
    if (!isUnsure && message.life() > sum.life) {
      sum.clear();
      sum.life = message.life();
    } else if (isUnsure || sum.number == UNSURE) {
      sum.set(message);
      return false;
    }
    double told = message.number();
    double start = told - told % SPAN;
    if (sum.number < start) {
      sum.clear();
      sum.number = start;
    }
    message.setNumber(told - sum.number);
    Kernels.axpy(-1, sum.vector, message.vector());
    Kernels.axpy(1, message.vector(), sum.vector);
    sum.number = told;
    return true;
  }

  /** This learner has come back, and may have taken more than it remembers. */
  void doubt() {
    sums.all().forEach(each -> each.number = UNSURE);
  }

  PeerVectors all() {
    return sums;
  }

  @Override
  public void save(StateWriter out) {
    sums.save(out);
  }

  @Override
  public void restore(StateReader in) {
    sums.restore(in);
  }

  @Override
  public void close() {
    sums.close();
  }
}
