package dev.starling.topology;

import java.util.ArrayList;
import java.util.List;

/**
 * One of the ⌈log₂ n⌉ rounds of CECA, which computes the exact average for any n, with one model
 * sent and one received per learner and round. Source: kexinjinnn/DSGD-CECA.
 *
 * <p>Each learner keeps two vectors: x, which starts as its model and ends as the average, and an
 * auxiliary u, whose initial value is irrelevant. In a round the learner receives r, the sender's x
 * or u from before the round, and updates both: x ← keptX·x + (1 − keptX)·r and u ← keptU·u + (1 −
 * keptU)·r.
 *
 * @param merged m: before the round, x is the mean of m + 1 learners, and u is the mean of the same
 *     learners without this one
 * @param sendsX true if r is x, false if r is u
 * @param isPaired true if learners exchange in pairs, which requires an even n; otherwise i
 *     receives from a lower index, modulo n
 */
public record CecaRound(int size, int merged, boolean sendsX, boolean isPaired) {

  /** Returns the rounds for {@code size} learners, in order; empty for one learner. */
  public static List<CecaRound> of(int size, boolean isPaired) {
    if (isPaired && size > 1 && size % 2 != 0) {
      throw new IllegalArgumentException("pairs need an even number of learners, not " + size);
    }
    List<CecaRound> rounds = new ArrayList<>();
    int merged = 0;
    // Iterate over the bits of n − 1, most significant first.
    for (int bit = Radices.digits(size, 2) - 1; bit >= 0; bit--) {
      boolean isSet = ((size - 1) >> bit & 1) == 1;
      rounds.add(new CecaRound(size, merged, isSet, isPaired));
      merged = 2 * merged + (isSet ? 1 : 0);
    }
    return rounds;
  }

  /** Returns the learner that {@code learner} receives from. */
  public int source(int learner) {
    return shifted(learner, isPaired ? pairShift(learner) : -offset());
  }

  /** Returns the learner that {@code learner} sends to. */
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
