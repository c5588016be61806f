package dev.starling.gossiprate;

/**
 * The demand of one node's {@link NodeController} on all nodes. The demand precedes every push to
 * another machine, as one 64-bit value.
 *
 * @param updateLength the update length that the node needs, from 1 to {@value
 *     ControlSettings#MAX_IID_LENGTH}
 * @param linkRate updates per second that the node's link sustains; infinite if no limit is known
 * @param excess measured staleness beyond the prediction, in configured updates; sent with a
 *     resolution of 1/4096, and clipped to ±2048
 */
public record NodeDemand(int updateLength, double linkRate, double excess) {
  private static final int LENGTH_SHIFT = 56;
  private static final int EXCESS_SHIFT = 32;
  private static final int EXCESS_BITS = 24;
  private static final int MAX_EXCESS = (1 << (EXCESS_BITS - 1)) - 1;
  private static final double EXCESS_UNITS = 4096;

  /** Returns the wire form, which is never negative. */
  public long encode() {
    long units = Math.max(-MAX_EXCESS, Math.min(MAX_EXCESS, Math.round(excess * EXCESS_UNITS)));
    return (long) updateLength << LENGTH_SHIFT
        | (units & ((1 << EXCESS_BITS) - 1)) << EXCESS_SHIFT
        | Integer.toUnsignedLong(Float.floatToRawIntBits((float) linkRate));
  }

  /** Returns whether a controller can have produced {@code encoded}. */
  public static boolean isValid(long encoded) {
    int length = updateLengthOf(encoded);
    return length >= 1
        && length <= ControlSettings.MAX_IID_LENGTH
        && Float.intBitsToFloat((int) encoded) > 0;
  }

  public static int updateLengthOf(long encoded) {
    return (int) (encoded >> LENGTH_SHIFT);
  }

  /** Returns the link rate of any 64 bits; one that is not positive counts as no limit. */
  public static double linkRateOf(long encoded) {
    float rate = Float.intBitsToFloat((int) encoded);
    return rate > 0 ? rate : Double.POSITIVE_INFINITY;
  }

  public static double excessOf(long encoded) {
    return (encoded << (Long.SIZE - LENGTH_SHIFT) >> (Long.SIZE - EXCESS_BITS)) / EXCESS_UNITS;
  }
}
