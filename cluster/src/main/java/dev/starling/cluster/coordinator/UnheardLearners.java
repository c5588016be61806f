package dev.starling.cluster.coordinator;

import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * The learners that have lost their slots and that no node reports yet. Their last known updates
 * still count towards the run's minimum. Used by one thread.
 */
final class UnheardLearners {
  private final BitSet learners = new BitSet();

  void add(int learner) {
    learners.set(learner);
  }

  /**
   * Removes the learners that a node's report covers.
   *
   * @param placed the learners that have their slots on that node
   * @param reported the number of learners in the report; smaller if it predates the last placement
   */
  void hear(BitSet placed, int reported) {
    if (reported >= placed.cardinality()) {
      learners.andNot(placed);
    }
  }

  /**
   * Returns the minimum of their last known updates; {@link Long#MAX_VALUE} without any.
   *
   * @param updates by learner id
   * @param counts selects the learners that are expected back
   */
  long leastUpdates(long[] updates, IntPredicate counts) {
    return learners.stream()
        .filter(counts)
        .mapToLong(learner -> updates[learner])
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
