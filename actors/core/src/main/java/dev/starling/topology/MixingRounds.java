package dev.starling.topology;

/**
 * Who reads whom in each round, and how much of it is taken: the matrix W(k) of x ← W(k)·x, row by
 * row. Rows sum to 1, so that agreement stays agreement. A pure function of learner and round:
 * every learner works it out for itself, and all agree. Immutable; any number of threads may read
 * one.
 */
public interface MixingRounds {

  /** Number of learners, at least 1. */
  int size();

  /** Rounds after which they begin again; 1 where all are alike, 0 where each is drawn anew. */
  default int period() {
    return 0;
  }

  /**
   * Whom {@code learner} reads in a round, and with which weight.
   *
   * @param round at least 0
   */
  MixingRow row(int learner, long round);

  /** Who reads {@code learner} in that round: all those in whose row it stands. */
  int[] readers(int learner, long round);

  /** Whether w_ij = w_ji in every round: whoever reads is read, with the same weight. */
  boolean isSymmetric();

  /** Whether columns sum to 1 too, so that no round moves the mean of all learners. */
  boolean keepsMean();

  /**
   * Whether all learners hold the exact mean of what they began with after {@link #period()}
   * rounds, which may begin at any multiple of it; elsewhere they come near it.
   */
  default boolean isExact() {
    return false;
  }
}
