package dev.starling.cluster.aeron.tcp;

import java.util.concurrent.TimeUnit;

/**
 * The range of one stream that is being resent, because the data were in a connection that broke.
 *
 * <p>Aeron's own retransmission assumes a socket that takes a whole window at once. It gives up at
 * the first packet that is refused, and goes on 100 ms later, so a gap of megabytes would take
 * seconds. This range is instead resumed where the socket refused. The receiver repeats its NAK as
 * the gap shrinks, but what is on its way over TCP arrives, so nothing is resent twice. Pure; used
 * by one thread.
 */
final class Retransmission {
  /** A NAK that comes this long after the resending has ended is about a new loss. */
  private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(1);

  private boolean isKnown;
  private int termId;
  private int startOffset;
  private int nextOffset;
  private int endOffset;
  private long resentNs;

  /** Adds the range of a NAK, which lies within one term. */
  void onNak(int nakTermId, int offset, int length, long nowNs) {
    boolean isRepeated =
        isKnown
            && nakTermId == termId
            && offset >= startOffset
            && offset <= endOffset
            && (isPending() || nowNs - resentNs < LINGER_NS);
    if (isRepeated) {
      endOffset = Math.max(endOffset, offset + length);
    } else {
      isKnown = true;
      termId = nakTermId;
      startOffset = offset;
      nextOffset = offset;
      endOffset = offset + length;
    }
  }

  /** Records that everything before {@code offset} has been written. */
  void onResentUpTo(int offset, long nowNs) {
    nextOffset = offset;
    resentNs = nowNs;
  }

  /** Forgets the range, because the connection that carried it is gone. */
  void reset() {
    isKnown = false;
  }

  boolean isPending() {
    return isKnown && nextOffset < endOffset;
  }

  int termId() {
    return termId;
  }

  int nextOffset() {
    return nextOffset;
  }

  int endOffset() {
    return endOffset;
  }
}
