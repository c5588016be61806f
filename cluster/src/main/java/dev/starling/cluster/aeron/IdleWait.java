package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * How lanes and media drivers wait for work: they look again a few times, and then sleep for longer
 * and longer; when there has been none for a while, for {@value #NAP_MILLIS} ms at a time, or a
 * node would take a good part of a core for as long as it is there.
 *
 * <p>They never yield: on a machine whose cores are taken Linux puts a thread that yields behind
 * all that can run, while one that wakes from a sleep gets the core soon, since it has used less
 * than its share. With twenty yields before each sleep a driver beside two busy lanes stood in the
 * queue for 72 % of its time, and publications waited for it. Used by one thread.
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
   * A new strategy for one thread.
   *
   * @param maxParkNs the longest sleep while there is work now and then
   * @param awakeNs after so long without any, at the earliest, it sleeps for longer
   */
  public static IdleStrategy upTo(long maxParkNs, long awakeNs) {
    return between(MIN_PARK_NS, maxParkNs, awakeNs);
  }

  /** As {@link #upTo}, with a first sleep of {@code minParkNs}. */
  static IdleStrategy between(long minParkNs, long maxParkNs, long awakeNs) {
    return new IdleWait(
        new BackoffIdleStrategy(LOOKS, NO_YIELDS, minParkNs, maxParkNs),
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
