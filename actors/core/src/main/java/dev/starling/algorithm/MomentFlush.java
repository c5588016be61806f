package dev.starling.algorithm;

import dev.starling.params.Device;
import dev.starling.params.ParameterVector;

/**
 * Sets an optimizer's moving averages to zero before they decay to subnormal numbers. The gradient
 * of a dead ReLU unit or a rare feature is zero, and rounding keeps its average subnormal for ever.
 * Intel processors multiply such numbers slowly, and Java cannot switch on their flush-to-zero
 * mode. A GPU has no such cost, so vectors on a device are left alone.
 *
 * <p>Only values far too small to change a parameter are flushed. The time of a flush therefore
 * does not affect the model, and is not part of a checkpoint. Used by one thread.
 */
final class MomentFlush {
  /** A momentum of 0.9 decays by 2⁻¹⁰ in so many steps. */
  private static final int PERIOD_STEPS = 64;

  /** Even Adam's division by ε ≈ 2⁻²⁷ leaves such a step 2²⁹ times below the parameter's ulp. */
  private static final double NEGLIGIBLE_SHARE = 0x1p-80;

  /** The root of such a second moment vanishes beside ε, also after the bias correction. */
  private static final float NEGLIGIBLE_SQUARE = 0x1p-120f;

  private int steps;

  /** Counts a step, and returns whether the moments should be flushed after it. */
  boolean countStep() {
    steps = (steps + 1) % PERIOD_STEPS;
    return steps == 0;
  }

  /** Zeroes the entries of a velocity or first moment that are negligible beside those of θ. */
  static void flushMean(ParameterVector mean, ParameterVector theta) {
    if (Device.holds(mean)) {
      return;
    }
    for (int i = 0; i < mean.length(); i++) {
      if (Math.abs(mean.get(i)) < NEGLIGIBLE_SHARE * Math.abs(theta.get(i))) {
        mean.set(i, 0);
      }
    }
  }

  /** Zeroes the negligible entries of Adam's second moment. */
  static void flushSquare(ParameterVector square) {
    if (Device.holds(square)) {
      return;
    }
    for (int i = 0; i < square.length(); i++) {
      if (square.get(i) < NEGLIGIBLE_SQUARE) {
        square.set(i, 0);
      }
    }
  }
}
