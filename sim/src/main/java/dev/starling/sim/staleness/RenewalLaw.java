package dev.starling.sim.staleness;

/**
 * Distribution of a learner's clock ticks: a renewal process with shifted-exponential intervals.
 * With a shift of 0 it is a Poisson process.
 *
 * @param rate rate of the exponential part, whose mean is 1/rate time units
 * @param shift the fixed part, in time units, at least 0
 */
public record RenewalLaw(RateProfile rate, double shift) {

  public RenewalLaw {
    if (!(shift >= 0) || Double.isInfinite(shift)) {
      throw new IllegalArgumentException("a shift must be 0 or more time units, was " + shift);
    }
  }

  /** Returns Poisson clocks with a common rate. */
  public static RenewalLaw poisson(double rate) {
    return new RenewalLaw(RateProfile.equal(rate), 0);
  }

  /** Returns whether the superposed ticks of all learners form a Poisson process. */
  boolean isPoisson() {
    return shift == 0;
  }

  /** Returns one clock's ticks per time unit, 1/(shift + 1/{@code rateOfOne}). */
  double frequency(double rateOfOne) {
    return rateOfOne / (1 + rateOfOne * shift);
  }
}
