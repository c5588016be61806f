package dev.starling.data.preprocessing;

import dev.starling.data.Scale;

/**
 * Online mean and standard deviation (Welford, "Note on a method for calculating corrected sums of
 * squares and products", 1962). NaN is ignored.
 */
public final class Moments {
  /** A deviation below this fraction of the mean's magnitude is rounding noise. */
  private static final double ROUNDING = 1e-13;

  private long count;
  private double mean;
  private double squares;

  public void add(double value) {
    if (Double.isNaN(value)) {
      return;
    }
    count++;
    double before = value - mean;
    mean += before / count;
    squares += before * (value - mean);
  }

  /** Returns the scale that standardizes the values; its deviation is 0 if they are constant. */
  public Scale scale() {
    double deviation = count == 0 ? 0 : Math.sqrt(squares / count);
    return new Scale(mean, deviation <= ROUNDING * Math.abs(mean) ? 0 : deviation);
  }
}
