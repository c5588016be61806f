package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * Training score against test score of the saved model, to detect overfitting.
 *
 * @param measure {@code accuracy}, or {@code r2} for regression
 * @param training score on a sample of the training set
 * @param test score on the test set
 * @param testSamples size of the test set
 */
public record FitSummary(String measure, double training, double test, int testSamples) {
  /** The smallest generalisation gap that counts as overfitting. */
  private static final double CLEARLY = 0.1;

  private static final double STANDARD_ERRORS = 3;

  /** Returns null if either score is missing. */
  public static FitSummary of(ModelScore training, ModelScore test) {
    if (training.accuracy() != null && test.accuracy() != null) {
      return new FitSummary("accuracy", training.accuracy(), test.accuracy(), test.samples());
    }
    return training.r2() == null || test.r2() == null
        ? null
        : new FitSummary("r2", training.r2(), test.r2(), test.samples());
  }

  /** Returns whether the generalisation gap is large and exceeds the test set's sampling error. */
  @JsonIgnore
  public boolean isOverfitted() {
    double share = Math.min(1, Math.max(0, test));
    double chance = STANDARD_ERRORS * Math.sqrt(share * (1 - share) / testSamples);
    return training - test > Math.max(CLEARLY, chance);
  }
}
