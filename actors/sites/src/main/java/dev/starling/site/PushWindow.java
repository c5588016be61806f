package dev.starling.site;

import dev.starling.federation.SiteRequest;

/**
 * Limits the unacknowledged bytes of pushes to one peer. Buffers in the kernel and in a VPN would
 * otherwise hold seconds of models, and the heartbeats behind them. As in LEDBAT (RFC 6817), the
 * window grows while the queueing delay is below a target and shrinks above it. It grows by the
 * acknowledged bytes, since TCP underneath does the congestion control. Used by one thread.
 */
final class PushWindow {
  /** A receiver acknowledges at least every so many bytes. */
  static final int RECEIPT_BYTES = 2048;

  private static final long MIN_BYTES = 16 << 10;

  /** Twice the largest push; more would only make the models older. */
  private static final long MAX_BYTES = 2L * Float.BYTES * SiteRequest.MAX_PARAMETERS;

  private static final long TARGET_DELAY_NS = 100_000_000;

  private long limitBytes = MIN_BYTES;
  private long sentBytes;
  private long acknowledgedBytes;
  private long leastRoundTripNs = Long.MAX_VALUE;

  /** The count of sent bytes when the window was last full; only such bytes test its size. */
  private long fullAtBytes;

  boolean isOpen() {
    return sentBytes - acknowledgedBytes < limitBytes;
  }

  long sentBytes() {
    return sentBytes;
  }

  /** Counts a slice, and returns the new {@link #sentBytes}. */
  long onSent(int bytes) {
    sentBytes += bytes;
    fullAtBytes = isOpen() ? fullAtBytes : sentBytes;
    return sentBytes;
  }

  void onReceipt(long receivedBytes, long roundTripNs) {
    boolean isTested = acknowledgedBytes < fullAtBytes;
    long newBytes = acknowledge(receivedBytes);
    if (newBytes == 0 || roundTripNs < 0) {
      return;
    }
    leastRoundTripNs = Math.min(leastRoundTripNs, roundTripNs);
    if (roundTripNs - leastRoundTripNs > TARGET_DELAY_NS) {
      limitBytes = Math.max(MIN_BYTES, limitBytes - newBytes / 2);
    } else if (isTested) {
      limitBytes = Math.min(MAX_BYTES, limitBytes + newBytes);
    }
  }

  /**
   * Frees the bytes up to the peer's count, which have arrived or are lost, and returns their
   * number.
   */
  long acknowledge(long receivedBytes) {
    // A larger count than the own stems from before a restart.
    long newBytes = receivedBytes > sentBytes ? 0 : Math.max(0, receivedBytes - acknowledgedBytes);
    acknowledgedBytes += newBytes;
    return newBytes;
  }
}
