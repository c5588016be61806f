package dev.starling.data.drift;

import java.util.Locale;

/** A count of {@code part} among {@code whole} rows. */
record Share(double part, double whole) {
  private static final int MIN_ROWS = 10;
  private static final double MIN_RISE = 0.1;
  private static final double MIN_ODDS_RATIO = 8;

  /** χ² with one degree of freedom exceeds this with a probability of 10⁻⁶. */
  private static final double MIN_G = 24;

  /**
   * Returns whether this share exceeds an earlier one by enough to matter, and by more than chance
   * (G-test). A share of 0 must rise to 10 %, one of 10 % to 47 %, and one of 50 % to 89 %.
   */
  boolean isFarAbove(Share before) {
    Share both = new Share(part + before.part, whole + before.whole);
    return part >= MIN_ROWS
        && value() >= before.value() + MIN_RISE
        && value() * (1 - before.value()) >= MIN_ODDS_RATIO * before.value() * (1 - value())
        && 2 * (logLikelihood() + before.logLikelihood() - both.logLikelihood()) >= MIN_G;
  }

  double value() {
    return part / whole;
  }

  private double logLikelihood() {
    return part <= 0 || part >= whole
        ? 0
        : part * StrictMath.log(value()) + (whole - part) * StrictMath.log1p(-value());
  }

  String percent() {
    return String.format(Locale.ROOT, "%.0f %%", 100 * value());
  }
}
