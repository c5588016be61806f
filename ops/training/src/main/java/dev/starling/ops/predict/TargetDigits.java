package dev.starling.ops.predict;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats predicted numbers with as many decimals as float32 resolves at the target's scale. */
final class TargetDigits {
  /** Approximate resolution of float32 near 1. */
  private static final double FLOAT_STEP = 1e-7;

  /** Bounds the error of a scaled number against its scaled decimal, in units in the last place. */
  private static final int MAX_ERROR_ULPS = 8;

  private final boolean isConstant;
  private final int decimals;
  private final double powerOfTen;

  /**
   * @param deviation the standard deviation of the training targets
   */
  TargetDigits(double deviation) {
    BigDecimal step = BigDecimal.valueOf(FLOAT_STEP * deviation);
    isConstant = step.signum() == 0;
    decimals = Math.max(0, step.scale() - step.precision() + 1);
    powerOfTen = StrictMath.pow(10, decimals);
  }

  String format(double number) {
    return (isConstant ? BigDecimal.valueOf(number) : rounded(number))
        .stripTrailingZeros()
        .toPlainString();
  }

  /** Avoids the slow conversion to all 17 digits, except near a tie. */
  private BigDecimal rounded(double number) {
    double scaled = number * powerOfTen;
    double nearest = Math.rint(scaled);
    return Math.abs(scaled - nearest) < 0.5 - MAX_ERROR_ULPS * Math.ulp(scaled)
        ? BigDecimal.valueOf((long) nearest, decimals)
        : BigDecimal.valueOf(number).setScale(decimals, RoundingMode.HALF_EVEN);
  }
}
