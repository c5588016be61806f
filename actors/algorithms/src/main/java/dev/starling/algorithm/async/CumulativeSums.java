package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.params.Kernels;

/**
 * Receiver state for messages that carry a sender's cumulative sum instead of an increment, so that
 * each message makes up for any lost before it. A sum restarts at 0 with each incarnation of its
 * sender, and whenever its scalar reaches a multiple of {@value #SPAN}. Used by one thread.
 */
public final class CumulativeSums {
  static final double SPAN = 1 << 16;

  /** Marks a sum of which an earlier incarnation of this learner may have consumed more. */
  private static final double UNSURE = -1;

  /** Up to this scalar value, the sender may have restarted as recently as this learner. */
  private static final double YOUNG = 4;

  private final PeerVectors sums;
  private final boolean isBack;

  CumulativeSums(AlgorithmSetup setup, PeerVectors sums) {
    this.sums = sums;
    isBack = setup.incarnation() > 0;
  }

  /**
   * Replaces the cumulative sum in {@code message} with its increment since the previous message.
   *
   * @return false if the increment cannot be determined; it can be from the next message on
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
    double received = message.number();
    double start = received - received % SPAN;
    if (sum.number < start) {
      sum.clear();
      sum.number = start;
    }
    message.setNumber(received - sum.number);
    Kernels.axpy(-1, sum.vector, message.vector());
    Kernels.axpy(1, message.vector(), sum.vector);
    sum.number = received;
    return true;
  }

  /**
   * Marks all sums as unsure after a restart: this learner may have consumed more than it
   * remembers.
   */
  void markUnsure() {
    sums.all().forEach(each -> each.number = UNSURE);
  }

  PeerVectors all() {
    return sums;
  }
}
