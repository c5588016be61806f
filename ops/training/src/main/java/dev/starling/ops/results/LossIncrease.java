package dev.starling.ops.results;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A paired comparison of two models on the same rows.
 *
 * @param mean the weighted mean of the later model's loss minus the earlier model's
 * @param standardError of that mean, by linearization of the ratio; infinite for very few rows
 */
record LossIncrease(double mean, double standardError) {
  private static final int MIN_ROWS = 10;
  private static final double STANDARD_ERRORS = 2;

  /** Takes each row's increase of the loss, and its weight. */
  static LossIncrease of(double[] increases, double[] weights) {
    double total = Arrays.stream(weights).sum();
    double mean =
        IntStream.range(0, weights.length).mapToDouble(i -> weights[i] * increases[i]).sum()
            / total;
    double squares =
        IntStream.range(0, weights.length)
            .mapToDouble(i -> weights[i] * (increases[i] - mean))
            .map(each -> each * each)
            .sum();
    return new LossIncrease(
        mean, weights.length < MIN_ROWS ? Double.POSITIVE_INFINITY : Math.sqrt(squares) / total);
  }

  boolean isClearlyWorse() {
    return mean > STANDARD_ERRORS * standardError;
  }

  boolean isClearlyBetter() {
    return mean < -STANDARD_ERRORS * standardError;
  }
}
