package dev.starling.summary;

/**
 * The recovery of a learner that was lost with its node or migrated. Accuracies are on the
 * validation set, 0 to 1. Unknown values are null.
 *
 * @param cause {@code lost} with its node, or {@code moved} gracefully
 * @param from the previous node
 * @param to the new node
 * @param atSeconds run time at which the previous node was removed, or the learner left it
 * @param secondsToLive time from then until the learner resumed with a model
 * @param incarnationBefore the previous incarnation, as the coordinator knew it
 * @param updatesBefore updates in the learner's last report
 * @param incarnationAfter the new incarnation, which is higher and so raises the learner's version
 * @param updatesAfter the update count with which it resumed
 * @param origin source of its model: {@code checkpoint}, {@code handed-over} (a checkpoint taken as
 *     it left its node), {@code push} or {@code fresh}
 * @param giver the peer that pushed the model; null for other origins
 * @param accuracyBefore accuracy at its last evaluation
 * @param accuracyAgeSeconds age of that evaluation at {@code atSeconds}
 * @param accuracyAfter accuracy of the recovered model, before any step or mixing
 */
public record ReturnedLearner(
    int learner,
    String cause,
    String from,
    String to,
    Double atSeconds,
    Double secondsToLive,
    int incarnationBefore,
    long updatesBefore,
    int incarnationAfter,
    long updatesAfter,
    String origin,
    Integer giver,
    Double accuracyBefore,
    Double accuracyAgeSeconds,
    Double accuracyAfter) {
  public ReturnedLearner {
    atSeconds = Finite.orNull(atSeconds);
    secondsToLive = Finite.orNull(secondsToLive);
    accuracyBefore = Finite.orNull(accuracyBefore);
    accuracyAgeSeconds = Finite.orNull(accuracyAgeSeconds);
    accuracyAfter = Finite.orNull(accuracyAfter);
  }

  /** Returns the accuracy after minus the accuracy before; NaN if either is unknown. */
  public double accuracyChange() {
    return accuracyBefore == null || accuracyAfter == null
        ? Double.NaN
        : accuracyAfter - accuracyBefore;
  }
}
