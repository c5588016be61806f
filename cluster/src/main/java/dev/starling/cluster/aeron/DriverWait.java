package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * The idle strategy of a media driver in its own process. Each wake-up takes a core from a lane, so
 * the driver never spins, and parks for a quarter of the time since its last work. Frequent gossip
 * thus keeps its low latency, and rare gossip costs few wake-ups. Heartbeats and status messages do
 * not count as work.
 *
 * <p>Where the nodes tolerate a delay, the driver does not poll eagerly after work, and its parks
 * may grow to that delay. A link with a queue has work often enough to keep the parks short.
 *
 * <p>IPC frames do not pass through the driver: it only has to advance the publication limit before
 * a sender fills half a term. That time is the shortest park until a packet has gone to or come
 * from another machine. Used by one thread.
 */
final class DriverWait implements IdleStrategy {
  private static final int SILENCE_PER_PARK = 4;

  /** Linux adds its timer slack of 50 µs. */
  private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);

  /** Half of the time for which a TCP socket's queue keeps its link busy. */
  private static final long MAX_PARK_NS = TimeUnit.MILLISECONDS.toNanos(2);

  /**
   * An upper bound on a lane's write rate. Streams whose terms were shortened for lack of space may
   * wait for the driver, but there are then many of them, and they share their lane.
   */
  private static final int BYTES_PER_NS = 12;

  /** Far below the intervals of Aeron's heartbeats and status messages. */
  private static final long MAX_TOLERATED_NS = TimeUnit.MILLISECONDS.toNanos(16);

  private static final long HELPER_PARK_NS = TimeUnit.MILLISECONDS.toNanos(32);

  private final long fillNs;
  private final DriverTraffic traffic;
  private final NanoClock clock;
  private final LongConsumer workTime;
  private final LongSupplier toleratedNs;
  private long workedNs;
  private long cycleStartNs;

  /**
   * Creates the strategy for a driver with this term length.
   *
   * @param workTime receives the nanoseconds of each duty cycle with work
   * @param toleratedNs see {@link DelayTolerance}
   */
  DriverWait(
      int termBytes,
      DriverTraffic traffic,
      LongConsumer workTime,
      LongSupplier toleratedNs,
      NanoClock clock) {
    this.toleratedNs = toleratedNs;
    fillNs = termBytes / 2 / BYTES_PER_NS;
    this.traffic = traffic;
    this.workTime = workTime;
    this.clock = clock;
    workedNs = clock.nanoTime();
    cycleStartNs = workedNs;
  }

  /**
   * Creates the strategy for a driver's async executor thread, which has work only when a stream is
   * opened or closed and would by default wake every millisecond.
   */
  static IdleStrategy ofHelper() {
    return new BackoffIdleStrategy(0, 0, HELPER_PARK_NS / 64, HELPER_PARK_NS);
  }

  @Override
  public void idle(int workCount) {
    if (workCount > 0) {
      long nowNs = clock.nanoTime();
      if (!traffic.pollOnlyKeepAlives()) {
        workedNs = nowNs;
      }
      workTime.accept(nowNs - cycleStartNs);
      cycleStartNs = nowNs;
    } else {
      idle();
    }
  }

  @Override
  public void idle() {
    LockSupport.parkNanos(parkNs());
    cycleStartNs = clock.nanoTime();
  }

  /** Returns how long to park now. */
  long parkNs() {
    long delayNs = toleratedNs.getAsLong();
    long longestNs = Math.max(MAX_PARK_NS, Math.min(MAX_TOLERATED_NS, delayNs));
    long shortestNs =
        traffic.hasPackets()
            ? Math.max(MIN_PARK_NS, Math.min(MAX_PARK_NS / 2, delayNs / SILENCE_PER_PARK))
            : fillNs;
    return Math.max(
        shortestNs, Math.min(longestNs, (clock.nanoTime() - workedNs) / SILENCE_PER_PARK));
  }

  @Override
  public void reset() {
    workedNs = clock.nanoTime();
  }
}
