package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * How well the model that stands for all does on samples that it has seen and on others.
 *
 * @param measure {@code accuracy}, or {@code r2} for numbers
 * @param training on samples of the training part
 * @param test on the test part
 * @param testSamples that it has
 */
public record FitSummary(String measure, double training, double test, int testSamples) {
  /** By so much more a model has to know its own samples better than others. */
  private static final double CLEARLY = 0.1;

  private static final double STANDARD_ERRORS = 3;

  /** Null where one of both has no score. */
  public static FitSummary of(ModelScore training, ModelScore test) {
    if (training.accuracy() != null && test.accuracy() != null) {
      return new FitSummary("accuracy", training.accuracy(), test.accuracy(), test.samples());
    }
    return training.r2() == null || test.r2() == null
        ? null
        : new FitSummary("r2", training.r2(), test.r2(), test.samples());
  }

  /** Whether it has clearly learnt samples by heart: by more than the test part may err. */
  @JsonIgnore
  public boolean isOverfitted() {
    double share = Math.min(1, Math.max(0, test));
    double chance = STANDARD_ERRORS * Math.sqrt(share * (1 - share) / testSamples);
    return training - test > Math.max(CLEARLY, chance);
  }
}
