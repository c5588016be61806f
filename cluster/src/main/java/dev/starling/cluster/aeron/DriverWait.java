package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * How a media driver in a process of its own waits. Frames between lanes of its machine do not pass
 * through it: it only has to make room before a sender has filled half a term, and each time that
 * it wakes it takes a core from a lane. Packets do pass through it, so from the first of them on it
 * looks again at once. Used by one thread.
 */
final class DriverWait implements IdleStrategy {
  private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);

  /** Short: its clients say that they live a few times a second, which is work too. */
  private static final long AWAKE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * More than a lane writes. Streams that got smaller terms for lack of room may wait for the
   * driver, but those are many, and share their lane.
   */
  private static final int BYTES_PER_NS = 12;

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
   * @param hasPackets whether the driver has ever sent or received any
   */
  static IdleStrategy of(int termBytes, BooleanSupplier hasPackets) {
    long fillNs = termBytes / 2 / BYTES_PER_NS;
    return new DriverWait(
        IdleWait.between(fillNs, Math.max(fillNs, MAX_PARK_NS), AWAKE_NS),
        IdleWait.upTo(MAX_PARK_NS, AWAKE_NS),
        hasPackets);
  }

  /**
   * Of the thread that helps any driver. It has work only when a stream is opened or closed, and
   * would wake each millisecond.
   */
  static IdleStrategy ofHelper() {
    return new BackoffIdleStrategy(0, 0, HELPER_PARK_NS / 16, HELPER_PARK_NS);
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
