package dev.starling.privacy;

/**
 * A bound (ε, δ) on the privacy loss.
 *
 * @param epsilon above 0
 * @param delta in (0, 1); should be well below 1 / rows
 */
public record PrivacyBudget(double epsilon, double delta) {
  public PrivacyBudget {
    if (!(epsilon > 0) || Double.isInfinite(epsilon)) {
      throw new IllegalArgumentException("epsilon must be above 0, was " + epsilon);
    }
    if (!(delta > 0 && delta < 1)) {
      throw new IllegalArgumentException("delta must be in (0, 1), was " + delta);
    }
  }
}
