package dev.starling.params;

import org.agrona.UnsafeApi;

/**
 * Loops for vectors so short that a call of BLAS takes longer than its sums. Only what does not
 * depend on whether a product is rounded before it is added is here, so that the bits are those of
 * BLAS, but for values below 2⁻¹²⁵. Callers have checked the addresses. Stateless.
 */
final class ShortVectors {
  /** Values of the longest. */
  static final int LONGEST = 64;

  private ShortVectors() {}

  /** y ← ½·y + ½·x. */
  static void average(long x, long y, int length) {
    for (int i = 0; i < length; i++) {
      long at = (long) i * Float.BYTES;
      UnsafeApi.putFloat(
          y + at, 0.5f * UnsafeApi.getFloat(y + at) + 0.5f * UnsafeApi.getFloat(x + at));
    }
  }

  /** y ← 0 + a·x; the sum leaves no negative zero. */
  static void multiple(float a, long x, long y, int length) {
    for (int i = 0; i < length; i++) {
      long at = (long) i * Float.BYTES;
      UnsafeApi.putFloat(y + at, a * UnsafeApi.getFloat(x + at) + 0f);
    }
  }
}
