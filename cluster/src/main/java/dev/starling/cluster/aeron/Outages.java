package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Tracks the outages of a node's data plane and schedules reconnection attempts with exponential
 * backoff. Thread-safe.
 */
final class Outages {
  /** Delay before the second attempt; each further failure doubles it. */
  static final long FIRST_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(250);

  static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(4);

  private int count;
  private long endedNs;
  private boolean open;
  private long beganNs;
  private long dueNs;
  private long waitNs;

  synchronized boolean isOpen() {
    return open;
  }

  /** Starts an outage. The first attempt is due immediately. */
  synchronized void begin(long nowNs) {
    beganNs = nowNs;
    dueNs = nowNs;
    waitNs = FIRST_WAIT_NS;
    count++;
    open = true;
  }

  /** Returns whether a reconnection attempt is due. */
  synchronized boolean isDue(long nowNs) {
    return open && nowNs - dueNs >= 0;
  }

  /** Records a failed attempt and schedules the next. */
  synchronized void onFailure(long nowNs) {
    dueNs = nowNs + waitNs;
    waitNs = Math.min(2 * waitNs, MAX_WAIT_NS);
  }

  /**
   * Ends the outage after a successful attempt.
   *
   * @return the duration of the outage in nanoseconds
   */
  synchronized long end(long nowNs) {
    long lastedNs = nowNs - beganNs;
    endedNs += lastedNs;
    open = false;
    return lastedNs;
  }

  /** Returns the number of outages so far, including one in progress. */
  synchronized int count() {
    return count;
  }

  /** Returns the total duration of all outages, including one in progress. */
  synchronized long totalNs(long nowNs) {
    return endedNs + (open ? nowNs - beganNs : 0);
  }
}
