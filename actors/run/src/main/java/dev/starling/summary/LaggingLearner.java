package dev.starling.summary;

import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.Symptom;
import java.util.Locale;

/**
 * A straggler and its likely cause.
 *
 * @param staleness its mean staleness as a holder, in updates; null if not measured
 * @param updates its number of updates
 * @param medianUpdates updates of the median learner
 * @param cause {@code compute}, {@code link}, {@code queue}, or {@code chance} without a symptom
 * @param symptom the evidence for the cause, such as {@code unsent-pushes}; null without any
 * @param share magnitude of the symptom, 0 to 1; null without a symptom
 */
public record LaggingLearner(
    int learner,
    Double staleness,
    long updates,
    double medianUpdates,
    String cause,
    String symptom,
    Double share) {
  public LaggingLearner {
    staleness = Finite.orNull(staleness);
    share = Finite.orNull(share);
  }

  /** Returns null if the diagnosis names no learner. */
  public static LaggingLearner of(LearnerDiagnosis found) {
    boolean clear = found.symptom() != Symptom.NONE;
    return !found.isKnown()
        ? null
        : new LaggingLearner(
            found.learner(),
            found.staleness(),
            found.updates(),
            found.medianUpdates(),
            label(found.symptom().cause()),
            clear ? label(found.symptom()) : null,
            clear ? found.share() : null);
  }

  private static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
