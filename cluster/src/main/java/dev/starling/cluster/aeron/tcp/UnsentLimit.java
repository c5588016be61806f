package dev.starling.cluster.aeron.tcp;

import java.util.concurrent.TimeUnit;

/**
 * Sizes a send queue to a time, by the measured rate at which the queue drains: long enough to keep
 * the link busy, and so short that what waits in it stays fresh.
 *
 * <pre>limit = rate × (target + absence)</pre>
 *
 * <p>The rate is the accepted bytes divided by the time during which the writer was blocked. A
 * writer with little to send is never blocked, so idle time does not lower the estimate. The
 * absence is the mean time between the writer's last refused attempt and its successful one, such
 * as a lane's mini-batch. Without that term the queue would run empty in each absence, which would
 * lower the measured rate and so the limit, again and again. An estimate at most doubles or halves
 * the limit, so that one stall or one burst does not decide it. Pure; used by one thread.
 */
public final class UnsentLimit {
  static final int MIN_BYTES = 16 * 1024;
  static final int INITIAL_BYTES = 64 * 1024;

  /** An estimate is made after this much blocked time, or after a few queues of bytes. */
  private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int SAMPLE_QUEUES = 8;

  private final int minBytes;
  private long targetNs;
  private final int maxBytes;
  private int limitBytes;
  private boolean isBlocked;
  private long firstRefusalNs;
  private long lastRefusalNs;
  private long acceptedBytes;
  private long blockedNs;
  private long absentNs;
  private int blocks;
  private boolean ranEmpty;

  /**
   * @param targetNs the time that a byte should wait in a full queue
   * @param maxBytes the queue's capacity
   */
  public UnsentLimit(long targetNs, int maxBytes) {
    this(targetNs, MIN_BYTES, maxBytes);
  }

  UnsentLimit(long targetNs, int minBytes, int maxBytes) {
    this.minBytes = minBytes;
    this.targetNs = targetNs;
    this.maxBytes = maxBytes;
    limitBytes = Math.min(INITIAL_BYTES, maxBytes);
  }

  /** Returns the number of unsent bytes from which the queue should refuse more. */
  public int bytes() {
    return limitBytes;
  }

  /** Sets the time that a byte should wait in a full queue, from the next estimate on. */
  void target(long nextNs) {
    targetNs = nextNs;
  }

  /** Records that the queue was full. */
  public void onRefused(long nowNs) {
    if (!isBlocked) {
      isBlocked = true;
      firstRefusalNs = nowNs;
    }
    lastRefusalNs = nowNs;
  }

  /**
   * Records that the queue is empty. If the writer was blocked until now, the link has been idle,
   * so the measured rate is only a lower bound, and the next estimate doubles the limit.
   */
  public void onEmpty() {
    ranEmpty |= isBlocked;
  }

  /** Records that the queue took {@code bytes}. */
  public void onAccepted(int bytes, long nowNs) {
    if (isBlocked) {
      isBlocked = false;
      blockedNs += nowNs - firstRefusalNs;
      absentNs += nowNs - lastRefusalNs;
      blocks++;
    }
    acceptedBytes += bytes;
    if (blockedNs >= SAMPLE_NS || acceptedBytes >= (long) SAMPLE_QUEUES * limitBytes) {
      estimate();
    }
  }

  private void estimate() {
    int before = limitBytes;
    if (blockedNs > 0) {
      double wanted = (double) acceptedBytes / blockedNs * (targetNs + (double) absentNs / blocks);
      double step =
          ranEmpty ? 2.0 * before : Math.max(before / 2.0, Math.min(2.0 * before, wanted));
      limitBytes = (int) Math.min(maxBytes, Math.max(minBytes, step));
    }
    // The bytes that only fill a longer queue say nothing of the rate.
    acceptedBytes = (long) before - limitBytes;
    ranEmpty = false;
    blockedNs = 0;
    absentNs = 0;
    blocks = 0;
  }
}
