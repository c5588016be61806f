package dev.starling.summary;

import java.util.List;

/**
 * The models that diverged during a run.
 *
 * @param learners learners whose final model had diverged
 * @param times divergences during training, including those repaired by a pushed model
 * @param which the first {@value #LISTED_MAX} of those learners, by ascending id; null if unknown
 */
public record DivergenceSummary(int learners, long times, List<Diverged> which) {
  private static final int LISTED_MAX = 100;

  public DivergenceSummary {
    which = which == null ? null : List.copyOf(which);
  }

  /**
   * A learner whose final model had diverged.
   *
   * @param node HOST:PORT of its node; null in a run on one node, or if it had none
   */
  public record Diverged(int learner, String node) {}

  /**
   * Returns null if no model ever diverged.
   *
   * @param ended all learners whose final model had diverged, by ascending id
   */
  public static DivergenceSummary of(List<Diverged> ended, long times) {
    return ended.isEmpty() && times == 0
        ? null
        : new DivergenceSummary(
            ended.size(), times, ended.subList(0, Math.min(LISTED_MAX, ended.size())));
  }
}
