package dev.starling.sim.staleness;

import org.apache.commons.math3.distribution.TDistribution;

/**
 * Monte Carlo estimate of a metric from independent runs with different seeds.
 *
 * @param mean the mean over the runs
 * @param standardError the standard error of the mean; NaN with fewer than two runs
 * @param runs the number of runs
 */
public record Estimate(double mean, double standardError, int runs) {
  /** Minimum number of runs for a usable estimate of the variance. */
  public static final int LEAST_RUNS = 20;

  private static final double TOLERANCE = 0.03;
  private static final double STANDARD_ERRORS = 4;
  private static final double PRECISION = 0.01;
  private static final double RARE = 0.001;
  private static final double PRECISION_OF_RARE = 0.1;

  /** Outcome of a comparison with a reference value. */
  public enum Agreement {
    /** Precise enough, and within the tolerance. */
    MET,
    /** Precise enough, and outside the tolerance. */
    NOT_MET,
    /** Inconclusive because the runs are too few or too short; counts as a failure. */
    TOO_COARSE
  }

  /** Computes the estimate from one value per run. */
  public static Estimate of(double[] values) {
    double mean = 0;
    for (double value : values) {
      mean += value / values.length;
    }
    double squares = 0;
    for (double value : values) {
      squares += (value - mean) * (value - mean);
    }
    int runs = values.length;
    double standardError = runs < 2 ? Double.NaN : Math.sqrt(squares / (runs - 1) / runs);
    return new Estimate(mean, standardError, runs);
  }

  /** Returns the half-width of the 95 % Student's t interval; NaN with fewer than two runs. */
  public double halfWidth() {
    if (runs < 2) {
      return Double.NaN;
    }
    // No random generator: the distribution is never sampled.
    return new TDistribution(null, runs - 1.0).inverseCumulativeProbability(0.975) * standardError;
  }

  /**
   * Compares the mean with {@code reference}. The tolerance is the larger of 3 % and four standard
   * errors. A verdict requires at least {@value #LEAST_RUNS} runs and a standard error of at most 1
   * % (10 % for a size below 0.001, which occurs only for probabilities). The percentages are
   * relative to {@code size}, so that {@code reference} may be 0.
   *
   * @param size above 0
   */
  public Agreement agreementWith(double reference, double size) {
    double precision = size < RARE ? PRECISION_OF_RARE : PRECISION;
    if (runs < LEAST_RUNS || !(standardError <= precision * size)) {
      return Agreement.TOO_COARSE;
    }
    double tolerance = Math.max(TOLERANCE * size, STANDARD_ERRORS * standardError);
    return Math.abs(mean - reference) <= tolerance ? Agreement.MET : Agreement.NOT_MET;
  }
}
