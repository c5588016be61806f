package dev.starling.learning.external;

import dev.starling.gossiprate.QuantizationCost;

/**
 * Chooses the bits per parameter of pushes to other machines from the link's utilization: the share
 * of the time in which such a push is being sent, and not encoded. A full link halves the bits,
 * down to 8, and one with room for twice the bytes doubles them, up to 32. A link that is faster
 * than quantization gets 32 bits however full it is. Unlike {@code NodeController}, this class has
 * no pace or update length to choose, and its periods are counted in pushes, which may take
 * seconds. Used by one thread.
 */
public final class BitsController {
  private static final long MIN_PERIOD_NS = 1_000_000_000;
  private static final int MIN_PUSHES = 3;
  private static final double FULL = 0.8;

  /** Less than half of {@link #FULL}, so that doubling does not fill the link. */
  private static final double AMPLE = 0.3;

  /** Until the link is known, the smallest pushes are the safe ones. */
  private int bits = Byte.SIZE;

  private final QuantizationCost quantization = new QuantizationCost();
  private long sentBytes;
  private long encodingNs;
  private long busyNs;
  private long idleNs;
  private long longestGapNs;
  private long gapNs;
  private int pushes;

  public int bits() {
    return bits;
  }

  /** Records time in which a push to another machine was, or was not, in progress. */
  public void onElapsed(long elapsedNs, boolean isSending) {
    busyNs += isSending ? elapsedNs : 0;
    idleNs += isSending ? 0 : elapsedNs;
    gapNs = isSending ? 0 : gapNs + elapsedNs;
    longestGapNs = Math.max(longestGapNs, gapNs);
  }

  /**
   * Records that such a push is complete, and decides if the period is long enough.
   *
   * @param pushEncodingNs the time that quantizing the push took; 0 at 32 bits
   */
  public void onSent(int parameters, long pushEncodingNs) {
    quantization.onEncoded(pushEncodingNs > 0 ? parameters : 0, pushEncodingNs);
    sentBytes += (long) parameters * bits / Byte.SIZE;
    encodingNs += pushEncodingNs;
    // One long gap is an evaluation or a checkpoint, and says nothing about the link.
    long periodNs = busyNs + idleNs - longestGapNs;
    if (++pushes < MIN_PUSHES || periodNs < MIN_PERIOD_NS) {
      return;
    }
    double linkNs = (double) (busyNs - encodingNs);
    double utilization = linkNs / (double) periodNs;
    if (!quantization.savesTime(linkNs / (double) sentBytes)) {
      bits = Float.SIZE;
    } else if (utilization > FULL) {
      bits = Math.max(Byte.SIZE, bits / 2);
    } else if (utilization < AMPLE) {
      bits = Math.min(Float.SIZE, bits * 2);
    }
    sentBytes = 0;
    encodingNs = 0;
    busyNs = 0;
    idleNs = 0;
    longestGapNs = 0;
    pushes = 0;
  }
}
