package dev.starling.measure;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Minimum, median and maximum of one value per learner. The median of an even count is the mean of
 * the two middle values.
 */
public record Spread(double min, double median, double max) {
  /** Checks that the values are finite and in order. */
  public Spread {
    if (!(Double.isFinite(min) && Double.isFinite(max) && min <= median && median <= max)) {
      throw new IllegalArgumentException(
          "a spread needs finite min <= median <= max, got " + min + ", " + median + ", " + max);
    }
  }

  /**
   * Returns the spread of the finite values; null if there are none.
   *
   * @param values in any order; not modified
   */
  public static Spread of(double[] values) {
    double[] sorted = Arrays.stream(values).filter(Double::isFinite).sorted().toArray();
    if (sorted.length == 0) {
      return null;
    }
    int upper = sorted.length / 2;
    int lower = (sorted.length - 1) / 2;
    // Halve first, so that two large values do not overflow.
    double median = lower == upper ? sorted[upper] : 0.5 * sorted[lower] + 0.5 * sorted[upper];
    return new Spread(sorted[0], median, sorted[sorted.length - 1]);
  }

  /** Returns the spread of a score over the learners that have not diverged; null without any. */
  public static Spread of(List<LearnerScore> scores, ToDoubleFunction<LearnerScore> figure) {
    return of(scores.stream().filter(score -> !score.quarantined()).mapToDouble(figure).toArray());
  }

  /** Returns the mean of the values of that spread; NaN without any. */
  public static double mean(List<LearnerScore> scores, ToDoubleFunction<LearnerScore> figure) {
    return scores.stream()
        .filter(score -> !score.quarantined())
        .mapToDouble(figure)
        .filter(Double::isFinite)
        .average()
        .orElse(Double.NaN);
  }
}
