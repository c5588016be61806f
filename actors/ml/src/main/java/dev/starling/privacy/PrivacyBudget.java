package dev.starling.privacy;

import dev.starling.check.Check;

/**
 * A bound (ε, δ) on the privacy loss.
 *
 * @param epsilon above 0
 * @param delta in (0, 1); should be well below 1 / rows
 */
public record PrivacyBudget(double epsilon, double delta) {
  public PrivacyBudget {
    Check.argument(
        epsilon > 0 && !Double.isInfinite(epsilon), "epsilon must be above 0, was %s", epsilon);
    Check.argument(delta > 0 && delta < 1, "delta must be in (0, 1), was %s", delta);
  }
}
