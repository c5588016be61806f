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

  private static final long SIGNS = 0x8000000080000000L;

  private ShortVectors() {}

  /**
   * Whether the absolute values add up to at most {@code bound} for certain, since none is above a
   * 128th of it; false says nothing. Two at a time: without their signs floats are in the order of
   * their bits, with infinity and NaN above all others.
   */
  static boolean areFarBelow(long x, int length, float bound) {
    if (length > LONGEST || !(bound >= 1)) {
      return false;
    }
    long limit = Float.floatToRawIntBits(Math.min(bound / (2 * LONGEST), Float.MAX_VALUE));
    long room = ~SIGNS - (limit << Integer.SIZE | limit);
    long carried = 0;
    for (int i = 0; i < length / 2; i++) {
      carried |= (UnsafeApi.getLong(x + (long) i * Long.BYTES) & ~SIGNS) + room;
    }
    if (length % 2 == 1) {
      carried |= (UnsafeApi.getInt(x + (length - 1L) * Float.BYTES) & Integer.MAX_VALUE) + room;
    }
    return (carried & SIGNS) == 0;
  }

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
