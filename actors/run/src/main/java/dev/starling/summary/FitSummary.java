package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * Training score against test score of the saved model, to detect overfitting.
 *
 * @param measure {@code accuracy}, or {@code r2} for regression
 * @param training score on a sample of the training set
 * @param test score on the test set
 * @param testSamples size of the test set
 * @param trainingD2 a classifier's D² on that sample: 1 − its log loss over that of the class
 *     shares, as in scikit-learn's {@code d2_log_loss_score}; null if it is undefined
 * @param testD2 D² on the test set
 */
public record FitSummary(
    String measure,
    double training,
    double test,
    int testSamples,
    Double trainingD2,
    Double testD2) {
  /** The smallest generalisation gap that counts as overfitting. */
  private static final double CLEARLY = 0.1;

  private static final double STANDARD_ERRORS = 3;

  /** Returns null if either score is missing. */
  public static FitSummary of(ModelScore training, ModelScore test) {
    if (training.accuracy() != null && test.accuracy() != null) {
      return new FitSummary(
          "accuracy",
          training.accuracy(),
          test.accuracy(),
          test.samples(),
          d2(training.metrics()),
          d2(test.metrics()));
    }
    return training.r2() == null || test.r2() == null
        ? null
        : new FitSummary("r2", training.r2(), test.r2(), test.samples(), null, null);
  }

  private static Double d2(ClassifierMetrics metrics) {
    return metrics == null || metrics.logLoss() == null || metrics.logLossOfShares() == null
        ? null
        : Finite.orNull(1 - metrics.logLoss() / metrics.logLossOfShares());
  }

  /** Returns whether the generalisation gap is large and exceeds the test set's sampling error. */
  @JsonIgnore
  public boolean isOverfitted() {
    return hasScoreGap() || hasLossGap();
  }

  /** An R² below 0 on the training set means that the model has fitted nothing. */
  private boolean hasScoreGap() {
    double share = Math.min(1, Math.max(0, test));
    double chance = STANDARD_ERRORS * Math.sqrt(share * (1 - share) / testSamples);
    return training > 0 && training - test > Math.max(CLEARLY, chance);
  }

  /**
   * Accuracy hardly moves if one class is rare. Good networks also have a gap in the log loss, so
   * it counts only if the test set keeps less than half of the gain over the class shares.
   */
  private boolean hasLossGap() {
    return trainingD2 != null
        && testD2 != null
        && trainingD2 > 0
        && testD2 < trainingD2 / 2
        && trainingD2 - testD2 > Math.max(CLEARLY, STANDARD_ERRORS / Math.sqrt(testSamples));
  }

  /** Describes the generalisation gap of an overfitted model. */
  public String describeGap() {
    String scores = "%s is %s on the training set but %s on the test set";
    if (!hasScoreGap()) {
      return scores.formatted(
          "the log loss, relative to that of the class shares,",
          NumberFormats.fixed(1 - trainingD2, 2),
          NumberFormats.fixed(1 - testD2, 2));
    }
    return measure.equals("accuracy")
        ? scores.formatted(measure, NumberFormats.share(training), NumberFormats.share(test))
        : scores.formatted("R²", NumberFormats.fixed(training, 3), NumberFormats.fixed(test, 3));
  }
}
