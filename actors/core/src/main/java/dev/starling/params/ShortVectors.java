package dev.starling.params;

import org.agrona.UnsafeApi;

/**
 * Plain loops for vectors so short that the BLAS call overhead exceeds the arithmetic. Only
 * operations whose result is the same with and without fused multiply-add belong here, so results
 * are bit-identical to BLAS, except for values below 2⁻¹²⁵. Callers must check the addresses.
 * Stateless.
 */
final class ShortVectors {
  /** Length up to which a vector uses this class's loops in place of BLAS. */
  static final int LONGEST = 64;

  private static final long SIGNS = 0x8000000080000000L;

  private ShortVectors() {}

  /**
   * Tests a sufficient condition for an L1 norm of at most {@code bound}: no absolute value exceeds
   * {@code bound}/128. False is inconclusive. Compares two floats at a time as integers: without
   * the sign, floats are ordered like their bits, with infinity and NaN highest.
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

  /** y ← 0 + a·x; adding 0 turns a negative zero into a positive one. */
  static void multiple(float a, long x, long y, int length) {
    for (int i = 0; i < length; i++) {
      long at = (long) i * Float.BYTES;
      UnsafeApi.putFloat(y + at, a * UnsafeApi.getFloat(x + at) + 0f);
    }
  }
}
