package dev.starling.algorithm.async;

import dev.starling.params.Kernels;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * What each source says that it has given this learner so far, in place of what it gives now: so a
 * parcel makes up for those that were lost before it. A sum begins at 0 with each life of its
 * source, and with each {@value #SPAN} of the number that goes with it. Used by one thread.
 */
public final class ToldSums implements SavedPart {
  static final double SPAN = 1 << 16;

  /** The number of a sum of which a former life of this learner may have taken more. */
  private static final double UNSURE = -1;

  /** Up to this number the source of a sum may have come back as late as this learner. */
  private static final double YOUNG = 4;

  private final PeerVectors sums;
  private final boolean isBack;

  ToldSums(ClockSetup setup) {
    sums = new PeerVectors(setup.parameters());
    isBack = setup.incarnation() > 0;
  }

  /**
   * Leaves in {@code parcel}, which tells a sum, what is new in it.
   *
   * @return false where nobody can tell what that is; from the next parcel on one can
   */
  public boolean open(int source, Contents parcel) {
    boolean isFirst = isBack && !sums.has(source);
    PeerVectors.Kept sum = sums.of(source);
    boolean isUnsure = isFirst || (sum.number == UNSURE && parcel.number() > YOUNG);
    if (parcel.life() < sum.life) {
      return false;
    }
    if (!isUnsure && parcel.life() > sum.life) {
      sum.clear();
      sum.life = parcel.life();
    } else if (isUnsure || sum.number == UNSURE) {
      sum.set(parcel);
      return false;
    }
    double told = parcel.number();
    double start = told - told % SPAN;
    if (sum.number < start) {
      sum.clear();
      sum.number = start;
    }
    parcel.setNumber(told - sum.number);
    Kernels.axpy(-1, sum.vector, parcel.vector());
    Kernels.axpy(1, parcel.vector(), sum.vector);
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
