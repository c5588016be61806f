package dev.starling.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The recoveries of lost or migrated learners. Except for {@code live} and {@code missing}, the
 * figures cover only the listed recoveries.
 *
 * @param live number of recoveries
 * @param missing learners that had not recovered by the end of the run
 * @param fromCheckpoint recoveries from a checkpoint
 * @param handedOver recoveries from the state at which the learner left its node
 * @param fromPush recoveries from a peer's push
 * @param fresh recoveries with a fresh model
 * @param slowestSeconds maximum of {@link ReturnedLearner#secondsToLive}
 * @param worstAccuracyChange minimum of {@link ReturnedLearner#accuracyChange}, where -0.01 is one
 *     point lost; null if none is known
 * @param learners the recoveries in time order; a bounded number
 */
public record ReturnsSummary(
    int live,
    int missing,
    long fromCheckpoint,
    long handedOver,
    long fromPush,
    long fresh,
    Double slowestSeconds,
    Double worstAccuracyChange,
    List<ReturnedLearner> learners) {
  public ReturnsSummary {
    learners = List.copyOf(learners);
  }

  /**
   * Returns null if no learner was lost or migrated.
   *
   * @param notListed further recoveries
   */
  public static ReturnsSummary of(List<ReturnedLearner> learners, int notListed, int missing) {
    if (learners.isEmpty() && missing == 0) {
      return null;
    }
    return new ReturnsSummary(
        learners.size() + notListed,
        missing,
        count(learners, "checkpoint"),
        count(learners, "handed-over"),
        count(learners, "push"),
        count(learners, "fresh"),
        learners.stream()
            .map(ReturnedLearner::secondsToLive)
            .filter(Objects::nonNull)
            .max(Comparator.naturalOrder())
            .orElse(null),
        learners.stream()
            .map(ReturnedLearner::accuracyChange)
            .filter(Double::isFinite)
            .min(Comparator.naturalOrder())
            .orElse(null),
        learners);
  }

  private static long count(List<ReturnedLearner> learners, String origin) {
    return learners.stream().filter(each -> each.origin().equals(origin)).count();
  }
}
