package dev.starling.ops.bench.comparison;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats a number with three significant digits and an SI prefix (k, M, G or T). */
public final class Amount {
  private static final MathContext DIGITS = new MathContext(3);
  private static final String[] PREFIXES = {"", " k", " M", " G", " T"};
  private static final double STEP = 1000;

  /** Smallest value that gets a prefix; smaller values are written out. */
  private static final double FIRST = 10_000;

  private Amount() {}

  public static String text(double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return "–";
    }
    double rest = new BigDecimal(value).round(DIGITS).doubleValue();
    int prefix = 0;
    while (Math.abs(rest) >= (prefix == 0 ? FIRST : STEP) && prefix < PREFIXES.length - 1) {
      rest /= STEP;
      prefix++;
    }
    return new BigDecimal(rest).round(DIGITS).stripTrailingZeros().toPlainString()
        + PREFIXES[prefix];
  }
}
