package dev.starling.privacy;

import dev.starling.check.Check;

/**
 * Repeated uses of the sampled Gaussian mechanism: each step includes each row with probability q,
 * sums a vector of norm at most C per row, and adds normal noise of deviation σ·C to each element.
 *
 * @param samplingRate q, in (0, 1]
 * @param noiseMultiplier σ, at least {@value #MIN_NOISE_MULTIPLIER}
 * @param steps at least 0
 */
public record SampledGaussian(double samplingRate, double noiseMultiplier, long steps) {
  /** Less noise protects nothing: one full-batch step at this σ has an ε of about 100. */
  static final double MIN_NOISE_MULTIPLIER = 0.1;

  /** Standard deviations beyond which the integrand is below e^−50 of its peaks. */
  private static final double TAIL = 10;

  public SampledGaussian {
    if (!(samplingRate > 0 && samplingRate <= 1)) {
      throw new IllegalArgumentException("sampling rate must be in (0, 1], was " + samplingRate);
    }
    if (!(noiseMultiplier >= MIN_NOISE_MULTIPLIER) || Double.isInfinite(noiseMultiplier)) {
      throw new IllegalArgumentException(
          "noise multiplier must be at least " + MIN_NOISE_MULTIPLIER + ", was " + noiseMultiplier);
    }
    Check.argument(steps >= 0, "steps must be at least 0, was %s", steps);
  }

  public SampledGaussian withSteps(long otherSteps) {
    return new SampledGaussian(samplingRate, noiseMultiplier, otherSteps);
  }

  /** Returns the Rényi divergence of all steps together, at an order α above 1. */
  double rdp(double order) {
    double ofStep =
        samplingRate == 1
            ? order / (2 * noiseMultiplier * noiseMultiplier)
            : Math.max(0, logMoment(order)) / (order - 1);
    return steps * ofStep;
  }

  /**
   * Computes ln A, where A = E[(1 − q + q·exp(u/σ − 1/(2σ²)))^α] for a standard normal u (Mironov,
   * Talwar and Zhang, "Rényi differential privacy of the sampled Gaussian mechanism", arXiv
   * 1908.10530, section 3.3).
   *
   * <p>The paper expands A in a series, which converges slowly at fractional orders. This method
   * uses the trapezoidal rule in log space. The integrand is analytic within π·σ of the real axis,
   * so the rule's relative error is about exp(−2π²σ/h), below 1e-16 for the spacing h used here.
   * The integrand peaks between u = 0 and u = α/σ.
   */
  private double logMoment(double order) {
    double spacing = Math.min(1, noiseMultiplier) / 2;
    double logExcluded = StrictMath.log1p(-samplingRate);
    double logIncluded = StrictMath.log(samplingRate) - 0.5 / (noiseMultiplier * noiseMultiplier);
    long points = (long) Math.ceil((order / noiseMultiplier + 2 * TAIL) / spacing);
    double highest = Double.NEGATIVE_INFINITY;
    double sum = 0;
    for (long point = 0; point <= points; point++) {
      double u = point * spacing - TAIL;
      double term = order * logSumExp(logExcluded, logIncluded + u / noiseMultiplier) - u * u / 2;
      if (term > highest) {
        sum = sum * StrictMath.exp(highest - term) + 1;
        highest = term;
      } else {
        sum += StrictMath.exp(term - highest);
      }
    }
    return highest + StrictMath.log(sum * spacing / StrictMath.sqrt(2 * Math.PI));
  }

  private static double logSumExp(double a, double b) {
    return Math.max(a, b) + StrictMath.log1p(StrictMath.exp(-Math.abs(a - b)));
  }
}
