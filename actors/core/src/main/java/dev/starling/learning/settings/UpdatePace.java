package dev.starling.learning.settings;

/**
 * When updates happen: as fast as they come, or as a renewal process of shifted exponentials c +
 * Exp(μ) (the model of Mitra and Ulukus), of rate r = 1/(c + 1/μ).
 *
 * @param updateRate r in updates per second; 0 for as fast as they come
 * @param computeDelayNs c: the fixed part of the time between updates, in nanoseconds; must be
 *     shorter than 1/r
 */
public record UpdatePace(double updateRate, long computeDelayNs) {
  /** The next update starts when the last one ends. */
  public static final UpdatePace NATURAL = new UpdatePace(0, 0);

  public UpdatePace {
    if (!(updateRate >= 0) || Double.isInfinite(updateRate)) {
      throw new IllegalArgumentException(
          "update rate must be above 0 updates per second (0: unpaced), was " + updateRate);
    }
    LearnerSettings.requireAtLeast("compute delay in ns", computeDelayNs, 0);
    if (computeDelayNs * 1e-9 * updateRate >= 1) {
      throw new IllegalArgumentException(
          "a compute delay of "
              + computeDelayNs
              + " ns leaves no time for "
              + updateRate
              + " updates per second");
    }
  }

  /** Poisson updates of the given rate per second. */
  public static UpdatePace poisson(double updateRate) {
    return new UpdatePace(updateRate, 0);
  }

  public boolean isPaced() {
    return updateRate > 0;
  }
}
