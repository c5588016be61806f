package dev.starling.gossiprate;

/**
 * Weighs the CPU time of quantization against the time that it saves on a link. Rounding a value to
 * 8 bits saves three bytes, and the receiver's decoding takes about as long as the sender's
 * encoding. Rounding to 16 bits costs as much and saves less. Used by one thread.
 */
public final class QuantizationCost {
  private static final int SAVED_BYTES_PER_VALUE = 3;
  private static final int PASSES = 2;

  /** The lowest cost so far, because a cold JVM or a busy core can only add to it. */
  private double encodingNsPerValue = Double.NaN;

  /** Records that encoding {@code values} values took {@code ns}; ignored if there were none. */
  public void onEncoded(long values, long ns) {
    if (values > 0 && !(encodingNsPerValue <= (double) ns / values)) {
      encodingNsPerValue = (double) ns / values;
    }
  }

  /**
   * Returns whether a quantized push arrives sooner; true until both costs have been measured.
   *
   * @param linkNsPerByte the time that the link takes for a byte; NaN if unknown
   */
  public boolean savesTime(double linkNsPerByte) {
    return !(SAVED_BYTES_PER_VALUE * linkNsPerByte < PASSES * encodingNsPerValue);
  }
}
