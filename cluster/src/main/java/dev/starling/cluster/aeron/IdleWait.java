package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * The idle strategy of lanes: spin a few times, then park with exponential backoff. After a while
 * without work, the thread sleeps {@value #NAP_MILLIS} ms at a time; otherwise an idle node would
 * permanently use a good part of a core.
 *
 * <p>The strategy never yields. When all cores are busy, Linux queues a yielding thread behind all
 * runnable ones, whereas a thread that wakes from sleep is scheduled soon, since it has used less
 * than its share. With twenty yields before each sleep, a driver beside two busy lanes spent 72 %
 * of its time in the run queue, and publications waited for it. Used by one thread.
 */
public final class IdleWait implements IdleStrategy {
  private static final int LOOKS = 10;
  private static final int NO_YIELDS = 0;
  private static final long MIN_PARK_NS = 1_000;
  private static final long NAP_MILLIS = 2;

  private final IdleStrategy awake;
  private final IdleStrategy asleep;
  private final long awakeLooks;
  private long looks;

  IdleWait(IdleStrategy awake, IdleStrategy asleep, long awakeLooks) {
    this.awake = awake;
    this.asleep = asleep;
    this.awakeLooks = awakeLooks;
  }

  /**
   * Creates a strategy for one thread.
   *
   * @param maxParkNs the longest park while work arrives now and then
   * @param awakeNs the minimum time without work before the longer sleeps begin
   */
  public static IdleStrategy upTo(long maxParkNs, long awakeNs) {
    return new IdleWait(
        new BackoffIdleStrategy(LOOKS, NO_YIELDS, MIN_PARK_NS, maxParkNs),
        new SleepingIdleStrategy(TimeUnit.MILLISECONDS.toNanos(NAP_MILLIS)),
        LOOKS + awakeNs / maxParkNs);
  }

  @Override
  public void idle(int workCount) {
    if (workCount > 0) {
      reset();
    } else {
      idle();
    }
  }

  @Override
  public void idle() {
    if (looks < awakeLooks) {
      looks++;
      awake.idle();
    } else {
      asleep.idle();
    }
  }

  @Override
  public void reset() {
    looks = 0;
    awake.reset();
  }
}
