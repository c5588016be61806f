package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategy of a media driver in its own process. IPC frames do not pass through the
 * driver: it only has to advance the publication limit before a sender fills half a term, and each
 * wake-up takes a core from a lane. Packets between machines do pass through the driver, so after
 * the first packet it polls eagerly. Used by one thread.
 */
final class DriverWait implements IdleStrategy {
  private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);

  /** Kept short, because client heartbeats arrive a few times a second and count as work. */
  private static final long AWAKE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * An upper bound on a lane's write rate. Streams whose terms were shortened for lack of space may
   * wait for the driver, but there are then many of them, and they share their lane.
   */
  private static final int BYTES_PER_NS = 12;

  /** A UDP window of 128 KiB per round trip of four such parks is about 1 Gbit/s. */
  private static final long SAVING_PARK_NS = TimeUnit.MICROSECONDS.toNanos(250);

  private static final long HELPER_PARK_NS = TimeUnit.MILLISECONDS.toNanos(8);

  private final IdleStrategy local;
  private final IdleStrategy networked;
  private final BooleanSupplier hasPackets;

  DriverWait(IdleStrategy local, IdleStrategy networked, BooleanSupplier hasPackets) {
    this.local = local;
    this.networked = networked;
    this.hasPackets = hasPackets;
  }

  /**
   * Creates the strategy for a driver with this term length.
   *
   * @param hasPackets whether the driver has ever sent or received a packet
   */
  static IdleStrategy of(int termBytes, BooleanSupplier hasPackets) {
    long fillNs = termBytes / 2 / BYTES_PER_NS;
    return new DriverWait(
        IdleWait.between(fillNs, Math.max(fillNs, MAX_PARK_NS), AWAKE_NS),
        IdleWait.upTo(MAX_PARK_NS, AWAKE_NS),
        hasPackets);
  }

  /**
   * Creates the strategy for a driver's async executor thread, which has work only when a stream is
   * opened or closed and would by default wake every millisecond.
   */
  static IdleStrategy ofHelper() {
    return new BackoffIdleStrategy(0, 0, HELPER_PARK_NS / 16, HELPER_PARK_NS);
  }

  /** Creates a strategy that trades latency for fewer wake-ups. */
  static IdleStrategy savingCpu() {
    return new BackoffIdleStrategy(0, 0, SAVING_PARK_NS, 16 * SAVING_PARK_NS);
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
    (hasPackets.getAsBoolean() ? networked : local).idle();
  }

  @Override
  public void reset() {
    local.reset();
    networked.reset();
  }
}
