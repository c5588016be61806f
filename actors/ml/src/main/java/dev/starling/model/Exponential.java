package dev.starling.model;

/**
 * Float32 approximations of e^x, log(1 + x) and tanh for the inner loops of training. They are
 * cheaper than {@link StrictMath#exp} in double, and bit-identical on every JDK and machine because
 * they use only IEEE additions, multiplications and one division.
 *
 * <p>e^x = 2^k · e^r with k = round(x / ln 2), so that |r| ≤ ½ ln 2. The range reduction x − k·ln 2
 * splits ln 2 into two parts, the first with so few bits that its product with k is exact (Cody and
 * Waite, 1980). e^r is the Taylor series up to r^7, whose remainder is below 6e-9.
 */
final class Exponential {
  /** Adding this to a small float rounds it to an integer held in the low mantissa bits. */
  private static final float ROUNDER = 0x1.8p23f;

  private static final int ROUNDER_BITS = Float.floatToRawIntBits(ROUNDER);
  private static final float LOG2_E = 1.442695f;
  private static final float LN2_HIGH = 355f / 512;
  private static final float LN2_LOW = -2.12194440e-4f;

  /** e^-87 is the smallest integer power of e above the smallest normal float. */
  private static final float SMALLEST = -87;

  private Exponential() {}

  /**
   * Returns e^x, with a relative error below 2e-7 for x ≤ 0; 0 for x below −87 and NaN for NaN.
   * Positive arguments are allowed up to 88.
   */
  static float exp(float x) {
    if (x < SMALLEST) {
      return 0;
    }
    float rounded = x * LOG2_E + ROUNDER;
    int k = Float.floatToRawIntBits(rounded) - ROUNDER_BITS;
    float kFloat = rounded - ROUNDER;
    float r = (x - kFloat * LN2_HIGH) - kFloat * LN2_LOW;
    float series = 1f / 5040;
    series = series * r + 1f / 720;
    series = series * r + 1f / 120;
    series = series * r + 1f / 24;
    series = series * r + 1f / 6;
    series = series * r + 1f / 2;
    series = series * r + 1;
    series = series * r + 1;
    return series * Float.intBitsToFloat((k + 127) << 23);
  }

  /** Returns tanh x with an absolute error below 2e-7. */
  static float tanh(float x) {
    float t = exp(-2 * Math.abs(x));
    return Math.copySign((1 - t) / (1 + t), x);
  }

  /**
   * Returns log(1 + x) for x in [0, 1] with an absolute error below 1e-8. Uses the series of
   * 2·artanh(z) up to z^15, where z = x/(2 + x) is at most 1/3.
   */
  static double log1p(float x) {
    double z = x / (2.0 + x);
    double square = z * z;
    double series = 1.0 / 15;
    series = series * square + 1.0 / 13;
    series = series * square + 1.0 / 11;
    series = series * square + 1.0 / 9;
    series = series * square + 1.0 / 7;
    series = series * square + 1.0 / 5;
    series = series * square + 1.0 / 3;
    series = series * square + 1;
    return 2 * z * series;
  }
}
