package dev.starling.learning.stage;

import java.util.BitSet;

/**
 * Which part of which copy of the model a learner holds. Learners are numbered cluster by cluster:
 * of 3 stages, learner 4 has stage 1 of cluster 1.
 *
 * @param learner who it is
 * @param stages S, that one copy is cut into
 */
public record StagePlace(int learner, int stages) {
  /** Which part it is, from 0 on. */
  public int stage() {
    return learner % stages;
  }

  /** The learner that holds the first part of the same copy. */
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
   * How many passes may be under way beyond this stage: as many as keep all stages busy, and no
   * more, or parameters would grow old for nothing. S − s for the stage s, counted from 0.
   */
  int mostAhead() {
    return stages - stage();
  }

  /**
   * The learners of {@code learners} that hold the same part of their copies, this one included.
   */
  public BitSet likeStages(int learners) {
    BitSet alike = new BitSet(learners);
    for (int other = stage(); other < learners; other += stages) {
      alike.set(other);
    }
    return alike;
  }
}
