package dev.starling.topology;

/**
 * The sequence of mixing matrices W(k) of synchronous gossip, x ← W(k)·x, accessed by row. Learner
 * i "reads" j if w_ij &gt; 0. Every W(k) is row-stochastic, so consensus is a fixed point. Rows are
 * a pure function of learner and round, so all learners compute the same matrices independently.
 * Immutable and thread-safe.
 */
public interface MixingRounds {

  /** Returns the number of learners, at least 1. */
  int size();

  /** Returns the period in rounds; 1 for a static graph, 0 if each round is sampled anew. */
  default int period() {
    return 0;
  }

  /**
   * Returns the in-neighbours of {@code learner} in a round, with their weights.
   *
   * @param round at least 0
   */
  MixingRow row(int learner, long round);

  /**
   * Returns the out-neighbours of {@code learner} in a round: the learners whose rows contain it.
   */
  int[] readers(int learner, long round);

  /** Returns whether w_ij = w_ji in every round; false unless that is known. */
  default boolean isSymmetric() {
    return false;
  }

  /**
   * Returns whether every W(k) is doubly stochastic, and so preserves the average over learners. A
   * symmetric one is.
   */
  default boolean keepsMean() {
    return isSymmetric();
  }

  /**
   * Returns whether all learners hold the exact average after {@link #period()} rounds, starting at
   * any multiple of the period. Otherwise they only approach the average.
   */
  default boolean isExact() {
    return false;
  }
}
