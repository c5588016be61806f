package dev.starling.learning.mixing;

import dev.starling.params.ParameterVector;

/**
 * A cached divergence check of θ. The full scan runs only if θ may have become invalid: scanning a
 * model that fits no cache costs as much as sending a good part of it, and between two steps a
 * learner may push many times while θ changes only by mixing in validated slices. A mean of finite
 * values is finite. After partial pushes that are cut at different offsets, however, the mean
 * absolute parameter may exceed its bound until the next scan. Used by one thread.
 */
public final class ModelCheck {
  private final ParameterVector theta;
  private final DivergenceGuard guard;
  private boolean passed;

  public ModelCheck(ParameterVector theta, DivergenceGuard guard) {
    this.theta = theta;
    this.guard = guard;
  }

  /**
   * Invalidates the cached result. Call when θ changes other than by mixing in validated slices.
   */
  public void forget() {
    passed = false;
  }

  /** Whether {@code loss} is finite and within its bound. */
  public boolean isSane(double loss) {
    return guard.isSane(loss);
  }

  /** Whether θ has not diverged. Scans all of θ unless the cached result is still valid. */
  public boolean isSane() {
    passed = passed || guard.isSane(theta);
    return passed;
  }

  /** Whether the cached result shows that θ has not diverged; never scans. */
  public boolean isKnownSane() {
    return passed;
  }
}
