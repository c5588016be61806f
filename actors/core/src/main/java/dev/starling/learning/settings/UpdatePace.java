package dev.starling.learning.settings;

import dev.starling.check.Check;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Timing of a learner's updates: free-running, or a renewal process with shifted-exponential
 * intervals c + Exp(μ) and rate r = 1/(c + 1/μ), as in Mitra and Ulukus.
 *
 * @param updateRate r in updates per second; 0 for free-running
 * @param computeDelayNs c, the fixed part of the interval between updates; must be below 1/r
 */
@RecordBuilder
public record UpdatePace(double updateRate, long computeDelayNs) implements UpdatePaceBuilder.With {
  /** Free-running: the next update starts when the last one ends. */
  public static final UpdatePace NATURAL = new UpdatePace(0, 0);

  public UpdatePace {
    Check.atLeast("updates per second", updateRate, 0);
    Check.atLeast("compute delay in ns", (double) computeDelayNs, 0);
  }

  /** Returns a Poisson process of the given rate per second. */
  public static UpdatePace poisson(double updateRate) {
    return new UpdatePace(updateRate, 0);
  }

  /** Checks that the compute delay fits the rate; applies once the learner's speed is included. */
  void requireFeasible() {
    if (computeDelayNs * 1e-9 * updateRate >= 1) {
      throw new IllegalArgumentException(
          "a compute delay of %s ns leaves no time for %s updates per second"
              .formatted(computeDelayNs, updateRate));
    }
  }

  public boolean isPaced() {
    return updateRate > 0;
  }
}
