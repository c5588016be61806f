package dev.starling.sim.sweep;

/**
 * The 0.975 quantile of Student's t: the half-width of a 95 % confidence interval of a mean, in
 * standard errors. Tabulated up to four degrees of freedom; from five on, computed by the
 * Cornish-Fisher expansion (Abramowitz and Stegun, Handbook of Mathematical Functions, 26.7.5),
 * whose error there is below 0.0005. Stateless.
 */
final class StudentT {
  private static final double NORMAL = 1.959963984540054;
  private static final double[] FEW = {12.706204736, 4.302652730, 3.182446305, 2.776445105};

  private StudentT() {}

  /** Returns the quantile for a sample of {@code runs} independent values; NaN for fewer than 2. */
  static double halfWidth(int runs) {
    int freedom = runs - 1;
    if (freedom < 1) {
      return Double.NaN;
    }
    if (freedom <= FEW.length) {
      return FEW[freedom - 1];
    }
    double z = NORMAL;
    double z2 = z * z;
    double g1 = z * (z2 + 1) / 4;
    double g2 = z * ((5 * z2 + 16) * z2 + 3) / 96;
    double g3 = z * (((3 * z2 + 19) * z2 + 17) * z2 - 15) / 384;
    double g4 = z * ((((79 * z2 + 776) * z2 + 1482) * z2 - 1920) * z2 - 945) / 92160;
    double v = freedom;
    return z + (g1 + (g2 + (g3 + g4 / v) / v) / v) / v;
  }
}
