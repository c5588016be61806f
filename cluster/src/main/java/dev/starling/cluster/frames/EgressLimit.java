package dev.starling.cluster.frames;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A rate limiter that emulates a slow outgoing link of one node, for tests and experiments. Frames
 * leave one after another, each taking size / rate, and a frame is refused while the previous one
 * is still being sent. Lanes check only once per duty cycle, so the link accrues up to {@value
 * #CREDIT_NS} ns of unused time as credit: the long-run rate is exact, and the burst after an idle
 * period is bounded. Shared by the lanes of a node; thread-safe.
 */
public final class EgressLimit {
  private static final long CREDIT_NS = 20_000_000;
  private static final double NS_PER_SECOND = 1e9;

  /** No rate limit. */
  static final EgressLimit NONE = new EgressLimit(0);

  private final double nsPerByte;
  private final AtomicLong freeAtNs = new AtomicLong(Long.MIN_VALUE);

  private EgressLimit(double nsPerByte) {
    this.nsPerByte = nsPerByte;
  }

  /**
   * Creates an idle link.
   *
   * @param bytesPerSecond 1 or more, or 0 for no limit
   */
  public static EgressLimit of(double bytesPerSecond) {
    return bytesPerSecond == 0 ? NONE : new EgressLimit(NS_PER_SECOND / bytesPerSecond);
  }

  boolean isLimited() {
    return nsPerByte > 0;
  }

  /** Returns whether the link can take a frame; always true without a limit. */
  boolean isFree(long nowNs) {
    return nowNs >= freeAtNs.get();
  }

  /** Charges the link for a frame that occupies {@code bytes} of the stream. */
  void occupy(long bytes, long nowNs) {
    long takesNs = (long) (bytes * nsPerByte);
    freeAtNs.updateAndGet(freeNs -> {
      long fromNs = Math.max(freeNs, nowNs - CREDIT_NS);
      return fromNs > Long.MAX_VALUE - takesNs ? Long.MAX_VALUE : fromNs + takesNs;
    });
  }
}
