package dev.starling.rundir;

import dev.starling.summary.Finite;

/**
 * Final results of one learner. A null number is unknown. Immutable.
 *
 * @param learner the learner's id
 * @param samples training samples in its partition; null if only its node knows
 * @param updates number of updates it made
 * @param validationAccuracy 0 to 1; null for regression
 * @param testAccuracy 0 to 1; null for regression
 * @param testLoss mean loss per test sample
 * @param stalenessAsHolder its staleness in updates, averaged over time and origins
 * @param state its state in one word, such as {@code finished} or {@code quarantined}
 */
public record LearnerRow(
    int learner,
    Long samples,
    long updates,
    Double validationAccuracy,
    Double testAccuracy,
    Double testLoss,
    Double stalenessAsHolder,
    String state) {
  /** Replaces non-finite values with null. */
  public LearnerRow {
    validationAccuracy = Finite.orNull(validationAccuracy);
    testAccuracy = Finite.orNull(testAccuracy);
    testLoss = Finite.orNull(testLoss);
    stalenessAsHolder = Finite.orNull(stalenessAsHolder);
  }
}
