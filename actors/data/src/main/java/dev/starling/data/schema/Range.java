package dev.starling.data.schema;

import dev.starling.data.Scale;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The declared range of a numeric column, in the column's unit. The range is scaled to [−1, 1], as
 * by scikit-learn's {@code MinMaxScaler}; values outside it are not clipped.
 */
public record Range(double low, double high) {
  /** A rounded range has at most about this many steps. */
  private static final int STEPS = 5;

  public Range {
    if (!(low < high) || !Double.isFinite(high - low)) {
      throw new IllegalArgumentException(
          "a range needs two finite numbers, the lower one first, but was [%s, %s]"
              .formatted(low, high));
    }
  }

  /**
   * Returns a range around {@code low} ≤ {@code high} whose ends are multiples of 1, 2 or 5 times a
   * power of ten, and so have few digits.
   */
  static Range around(double low, double high) {
    if (low == high && (low == 0 || low == 1)) {
      return new Range(0, 1);
    }
    BigDecimal from = BigDecimal.valueOf(low);
    BigDecimal to = BigDecimal.valueOf(high);
    BigDecimal step = step(low == high ? from.abs() : to.subtract(from));
    BigDecimal first = from.divide(step, 0, RoundingMode.FLOOR).multiply(step);
    BigDecimal last = to.divide(step, 0, RoundingMode.CEILING).multiply(step);
    return new Range(first.doubleValue(), last.max(first.add(step)).doubleValue());
  }

  private static BigDecimal step(BigDecimal width) {
    BigDecimal least = width.divide(BigDecimal.valueOf(STEPS));
    BigDecimal power = BigDecimal.ONE.scaleByPowerOfTen(least.precision() - least.scale() - 1);
    for (int factor : new int[] {1, 2, 5}) {
      BigDecimal step = power.multiply(BigDecimal.valueOf(factor));
      if (step.compareTo(least) >= 0) {
        return step;
      }
    }
    return power.multiply(BigDecimal.TEN);
  }

  public Scale scale() {
    double half = (high - low) / 2;
    return new Scale(low + half, half);
  }
}
