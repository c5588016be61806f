package dev.starling.topology;

import java.util.ArrayList;
import java.util.List;

/**
 * One of the ⌈log₂ n⌉ rounds after which all n learners hold the exact mean of what they began
 * with, for any n, with one model sent and one received by each. Source: CECA
 * (kexinjinnn/DSGD-CECA).
 *
 * <p>Each learner keeps two vectors: x, which begins as its model and ends as the mean, and u,
 * whose beginning does not matter. In a round it receives r, which is the sender's x, or its u, as
 * they were before the round, and both change: x ← keptX·x + (1 − keptX)·r and u ← keptU·u + (1 −
 * keptU)·r.
 *
 * @param merged m: x is the mean of m + 1 learners before the round, u of the m others beside its
 *     own
 * @param sendsX whether r is x; else it is u
 * @param isPaired whether two learners send to each other, which takes an even n; else i receives
 *     from a lower number
 */
public record CecaRound(int size, int merged, boolean sendsX, boolean isPaired) {

  /** The rounds for {@code size} learners, in order; none for one learner. */
  public static List<CecaRound> of(int size, boolean isPaired) {
    if (isPaired && size > 1 && size % 2 != 0) {
      throw new IllegalArgumentException("pairs need an even number of learners, not " + size);
    }
    List<CecaRound> rounds = new ArrayList<>();
    int merged = 0;
    // The bits of n − 1, the highest first.
    for (int bit = Radices.digits(size, 2) - 1; bit >= 0; bit--) {
      boolean isSet = ((size - 1) >> bit & 1) == 1;
      rounds.add(new CecaRound(size, merged, isSet, isPaired));
      merged = 2 * merged + (isSet ? 1 : 0);
    }
    return rounds;
  }

  /** Whom {@code learner} receives from. */
  public int source(int learner) {
    return shifted(learner, isPaired ? pairShift(learner) : -offset());
  }

  /** Whom {@code learner} sends to. */
  public int target(int learner) {
    return shifted(learner, isPaired ? pairShift(learner) : offset());
  }

  public double keptX() {
    return sendsX ? 0.5 : (merged + 1.0) / (2 * merged + 1);
  }

  public double keptU() {
    return sendsX ? merged / (2.0 * merged + 1) : 0.5;
  }

  int offset() {
    return merged + (sendsX ? 1 : 0);
  }

  private int pairShift(int learner) {
    int distance = 2 * merged + 1;
    return learner % 2 == 0 ? -distance : distance;
  }

  private int shifted(int learner, int by) {
    return (int) Math.floorMod((long) learner + by, (long) size);
  }
}
