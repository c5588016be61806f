package dev.starling.summary;

import java.util.List;

/**
 * Models that grew beyond all bounds.
 *
 * @param learners that ended so
 * @param times that a learner's model diverged, those included that were replaced by a pushed one
 * @param which of them ended so, by ascending id, {@value #LISTED_MAX} at most; null when not known
 */
public record DivergenceSummary(int learners, long times, List<Diverged> which) {
  private static final int LISTED_MAX = 100;

  /** Copies the list. */
  public DivergenceSummary {
    which = which == null ? null : List.copyOf(which);
  }

  /**
   * A learner that ended with a model that had diverged.
   *
   * @param learner its id
   * @param node HOST:PORT of where it lived; null where that is the only node, or none
   */
  public record Diverged(int learner, String node) {}

  /**
   * As it was counted; null when no model ever diverged.
   *
   * @param ended all learners that ended so, by ascending id
   */
  public static DivergenceSummary of(List<Diverged> ended, long times) {
    return ended.isEmpty() && times == 0
        ? null
        : new DivergenceSummary(
            ended.size(), times, ended.subList(0, Math.min(LISTED_MAX, ended.size())));
  }
}
