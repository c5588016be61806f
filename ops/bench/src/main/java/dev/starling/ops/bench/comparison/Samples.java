package dev.starling.ops.bench.comparison;

import java.util.Arrays;

/**
 * Minimum, median and maximum of repeated measurements. For an even count, the median is the mean
 * of the two middle values.
 */
public record Samples(double min, double median, double max) {

  /** Summarizes one or more values. */
  public static Samples of(double... values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int half = sorted.length / 2;
    double middle = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    return new Samples(sorted[0], middle, sorted[sorted.length - 1]);
  }

  /** Formats the values like {@code 2.1 M (1.9 M to 2.2 M)}. */
  public String text() {
    return Amount.text(median) + " (" + Amount.text(min) + " to " + Amount.text(max) + ")";
  }
}
