package dev.starling.cluster.group;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategy of a member's lane, which shares its cores with the trainer and so never spins.
 * While frames flow, the lane parks as long as it can without starving its streams: the time halves
 * if much of a window accumulates between two parks, and doubles otherwise. Without frames the time
 * grows with the silence, so that a request leaves late by at most an eighth of a long step. No
 * park is shorter than the delay that the member tolerates. Used by one thread.
 */
final class MemberWait implements IdleStrategy {
  private static final long MIN_PARK_NS = 125_000;
  private static final long BUSY_PARK_NS = 1_000_000;
  private static final long MAX_PARK_NS = 10_000_000;
  private static final int SILENCE_PER_PARK = 8;

  /** A quarter of the smallest window over shared memory or TCP, whose frames vary in size. */
  private static final int MANY_BYTES = 512 << 10;

  /** About half of the packets that the far smaller window over UDP holds. */
  private static final int MANY_PACKETS = 24;

  private final LongSupplier transferredBytes;
  private final LongSupplier toleratedNs;
  private long parkNs = BUSY_PARK_NS;
  private long silentNs;
  private long frames;
  private long bytesAtPark;

  /**
   * @param transferredBytes returns the bytes that the lane has sent and received so far
   */
  MemberWait(LongSupplier transferredBytes, LongSupplier toleratedNs) {
    this.toleratedNs = toleratedNs;
    this.transferredBytes = transferredBytes;
  }

  @Override
  public void idle(int workCount) {
    frames += workCount;
    if (workCount == 0) {
      idle();
    }
  }

  @Override
  public void idle() {
    LockSupport.parkNanos(nextParkNs());
  }

  /** Returns how long to park now, from the traffic since the last call. */
  long nextParkNs() {
    long bytes = transferredBytes.getAsLong();
    boolean isFilling = bytes - bytesAtPark >= MANY_BYTES || frames >= MANY_PACKETS;
    silentNs = frames > 0 ? 0 : silentNs + parkNs;
    long longestNs = Math.min(MAX_PARK_NS, Math.max(BUSY_PARK_NS, silentNs / SILENCE_PER_PARK));
    parkNs = Math.min(longestNs, isFilling ? Math.max(MIN_PARK_NS, parkNs / 2) : 2 * parkNs);
    frames = 0;
    bytesAtPark = bytes;
    return Math.max(parkNs, toleratedNs.getAsLong());
  }

  @Override
  public void reset() {
    frames = 0;
  }
}
