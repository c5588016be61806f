package dev.starling.cluster.aeron.tcp;

import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes that a sender has written and that have not arrived, so that the connection does
 * not fill the queue before a slow link. CUBIC and Reno fill that queue by design. BBR does when
 * both directions are saturated, because it then takes the reverse queue for a long path.
 *
 * <pre>limit = rate × (2 × shortest round trip + 16 ms)</pre>
 *
 * <p>The round trip is measured from writing a packet to its {@linkplain Receipts receipt}, and its
 * minimum is kept for the life of the endpoint. The factor lets the limit grow while it is itself
 * what limits the rate. The constant covers the time for which either driver may wait for a core.
 * Pure; used by one thread.
 */
final class InFlightLimit {
  /** One packet of the largest size. */
  static final int MIN_BYTES = 64 * 1024;

  private static final int MAX_BYTES = 64 * 1024 * 1024;
  private static final long SLACK_NS = TimeUnit.MILLISECONDS.toNanos(16);
  private static final long UNTIMED = -1;

  private final UnsentLimit limit = new UnsentLimit(SLACK_NS, MIN_BYTES, MAX_BYTES);
  private long writtenBytes;
  private long receivedBytes;
  private long timedBytes = UNTIMED;
  private long timedNs;
  private long roundTripNs = Long.MAX_VALUE;

  boolean hasRoom() {
    return writtenBytes - receivedBytes < limit.bytes();
  }

  /** Records that this limit or the socket refused a packet. */
  void onRefused(long nowNs) {
    limit.onRefused(nowNs);
  }

  void onWritten(int bytes, long nowNs) {
    writtenBytes += bytes;
    if (bytes > RecordWriter.MAX_CONTROL_BYTES) {
      limit.onAccepted(bytes, nowNs);
      if (timedBytes == UNTIMED) {
        timedBytes = writtenBytes;
        timedNs = nowNs;
      }
    }
  }

  void onReceipt(long bytes, long nowNs) {
    receivedBytes = bytes;
    if (timedBytes != UNTIMED && bytes >= timedBytes) {
      timedBytes = UNTIMED;
      roundTripNs = Math.min(roundTripNs, nowNs - timedNs);
      limit.target(2 * roundTripNs + SLACK_NS);
    }
  }

  /** Starts the counts of a new connection. */
  void onConnected() {
    writtenBytes = 0;
    receivedBytes = 0;
    timedBytes = UNTIMED;
  }
}
