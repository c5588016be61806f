package dev.starling.sim.staleness;

/**
 * The measurement schedule of a run, in time units: a burn-in, then samples at the midpoints of a
 * regular grid. Each sample costs one pass over the n × m version matrix; a spacing of a quarter of
 * the mean age is almost as precise as continuous measurement.
 *
 * @param burnIn at least 0, or {@link #DERIVED} for five times the predicted mean age
 * @param duration length of the measured period, above 0
 * @param interval approximate grid spacing, above 0, or {@link #DERIVED} for a quarter of the
 *     predicted mean age; shortened so that an even number of intervals fills the duration
 */
public record MeasuringWindow(double burnIn, double duration, double interval) {
  /**
   * Sentinel for a time derived from theory. A derived burn-in suits the mean only: under {@link
   * Scheme#OWN_MODEL} the worst holder is H(n−1) times as stale and needs a proportionally longer
   * one.
   */
  public static final double DERIVED = Double.NaN;

  /** Maximum burn-in and duration, in time units; the clocks count billionths of a time unit. */
  static final double LONGEST = 1e9;

  public MeasuringWindow {
    if (burnIn < 0 || burnIn > LONGEST) {
      throw new IllegalArgumentException("burn-in must be from 0 to 1e9 time units, was " + burnIn);
    }
    if (!(duration > 0 && duration <= LONGEST)) {
      throw new IllegalArgumentException(
          "duration must be above 0 and at most 1e9 time units, was " + duration);
    }
    if (interval <= 0 || Double.isInfinite(interval)) {
      throw new IllegalArgumentException("interval must be above 0 time units, was " + interval);
    }
  }

  /** Returns a window of the given duration with derived burn-in and interval. */
  public static MeasuringWindow ofDuration(double duration) {
    return new MeasuringWindow(DERIVED, duration, DERIVED);
  }

  boolean hasDerivedTimes() {
    return Double.isNaN(burnIn) || Double.isNaN(interval);
  }

  /** Returns a copy with the derived times computed from the mean age, in time units. */
  MeasuringWindow resolved(double meanAge) {
    return new MeasuringWindow(
        Double.isNaN(burnIn) ? 5 * meanAge : burnIn,
        duration,
        Double.isNaN(interval) ? Math.min(meanAge / 4, duration / 2) : interval);
  }

  /** Returns the number of samples, which is even. Requires a resolved window. */
  int samples() {
    double halves = Math.ceil(duration / interval / 2);
    if (halves > (1 << 29)) {
      throw new IllegalArgumentException(
          "an interval of " + interval + " is too small for a duration of " + duration);
    }
    return 2 * (int) Math.max(1, halves);
  }

  /** Returns the time of sample {@code k} of {@link #samples()}. */
  double sampleTime(int k) {
    return burnIn + (k + 0.5) * duration / samples();
  }

  double end() {
    return burnIn + duration;
  }
}
