package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * Quiescent-state tracking, as in RCU, for Aeron's mapped memory, which a lane accesses only inside
 * a duty cycle. Retired memory may be unmapped once every lane has been seen outside a cycle or in
 * a later one; an access after unmapping would crash the JVM. A lane enters and leaves with one
 * store each. Any thread may wait.
 */
public final class LaneGates {
  /** Stands for a caller that is not a lane. */
  static final int NOBODY = -1;

  /** Longs per lane: two cache lines, to avoid false sharing. */
  private static final int STRIDE = 16;

  private static final long WAIT_PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);

  private final int lanes;

  /** A counter per lane, odd while the lane is inside a duty cycle. */
  private final AtomicLongArray passages;

  LaneGates(int lanes) {
    this.lanes = lanes;
    passages = new AtomicLongArray((lanes + 1) * STRIDE);
  }

  /** Marks the start of a duty cycle. Must be called on that lane. */
  public void enter(int lane) {
    int slot = slot(lane);
    // A full fence: either the closing thread sees the lane inside, or the lane sees the resource
    // closed.
    passages.set(slot, passages.getPlain(slot) + 1);
  }

  /** Marks the end of a duty cycle, which may be the lane's last. */
  public void leave(int lane) {
    int slot = slot(lane);
    passages.setRelease(slot, passages.getPlain(slot) + 1);
  }

  /** Returns a snapshot of the lanes' counters for {@link #havePassed}. */
  long[] mark() {
    long[] mark = new long[lanes];
    for (int lane = 0; lane < lanes; lane++) {
      mark[lane] = passages.get(slot(lane));
    }
    return mark;
  }

  /** Returns whether every lane has been outside a duty cycle since {@code mark}. */
  boolean havePassed(long[] mark) {
    for (int lane = 0; lane < lanes; lane++) {
      if (isInside(mark[lane]) && passages.get(slot(lane)) == mark[lane]) {
        return false;
      }
    }
    return true;
  }

  /**
   * Waits, without a timeout, until every lane has been outside a duty cycle.
   *
   * @param caller the lane on whose thread this is called, or {@link #NOBODY}
   */
  void awaitPassage(int caller) {
    IdleStrategy idle = new SleepingIdleStrategy(WAIT_PARK_NS);
    long[] mark = mark();
    if (caller != NOBODY) {
      mark[caller] = 0;
    }
    while (!havePassed(mark)) {
      idle.idle();
    }
  }

  private static boolean isInside(long passage) {
    return (passage & 1) == 1;
  }

  private static int slot(int lane) {
    return (lane + 1) * STRIDE;
  }
}
