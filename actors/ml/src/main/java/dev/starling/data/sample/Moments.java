package dev.starling.data.sample;

import dev.starling.data.Scale;

/**
 * Mean and standard deviation of numbers that come one by one (Welford, "Note on a method for
 * calculating corrected sums of squares and products", 1962). NaN is passed over.
 */
final class Moments {
  /** Below this part of its size a deviation is what is left of rounding. */
  private static final double ROUNDING = 1e-13;

  private long count;
  private double mean;
  private double squares;

  void add(double value) {
    if (Double.isNaN(value)) {
      return;
    }
    count++;
    double before = value - mean;
    mean += before / count;
    squares += before * (value - mean);
  }

  /** By which the numbers get mean 0 and deviation 1; constant ones have a deviation of 0. */
  Scale scale() {
    double deviation = count == 0 ? 0 : Math.sqrt(squares / count);
    return new Scale(mean, deviation <= ROUNDING * Math.abs(mean) ? 0 : deviation);
  }
}
