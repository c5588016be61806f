package dev.starling.learning.stage;

import java.util.BitSet;

/**
 * A learner's position in pipeline parallelism: which stage of which model replica it holds.
 * Learners are numbered replica by replica: with 3 stages, learner 4 holds stage 1 of replica 1.
 *
 * @param learner the learner's id
 * @param stages S, the number of stages per replica
 */
public record StagePlace(int learner, int stages) {
  /** Returns the stage index, counted from 0. */
  public int stage() {
    return learner % stages;
  }

  /** Returns the learner that holds the first stage of the same replica. */
  public int firstOfCluster() {
    return learner - stage();
  }

  public boolean isFirst() {
    return stage() == 0;
  }

  public boolean isLast() {
    return stage() == stages - 1;
  }

  /**
   * Returns the maximum number of micro-batches in flight beyond this stage: S − s for stage s,
   * counted from 0. That keeps all stages busy; more would only add staleness.
   */
  int mostAhead() {
    return stages - stage();
  }

  /** Returns the learners that hold the same stage in any replica, including this one. */
  public BitSet likeStages(int learners) {
    BitSet alike = new BitSet(learners);
    for (int other = stage(); other < learners; other += stages) {
      alike.set(other);
    }
    return alike;
  }
}
