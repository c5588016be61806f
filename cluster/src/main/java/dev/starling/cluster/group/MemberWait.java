package dev.starling.cluster.group;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategy of a member's lane, which shares its cores with the trainer and so never spins.
 * The lane parks as long as it can without starving its streams: the time halves while much work
 * accumulates between two parks, and doubles otherwise. Used by one thread.
 */
final class MemberWait implements IdleStrategy {
  private static final long MIN_PARK_NS = 125_000;

  /** Also the longest delay between a step and its push. */
  private static final long MAX_PARK_NS = 1_000_000;

  private static final long ALONE_PARK_NS = 10_000_000;

  /** About half of the frames that the window of a stream holds. */
  private static final int MANY_FRAMES = 24;

  private final BooleanSupplier hasPeers;
  private long parkNs = MAX_PARK_NS;
  private long frames;

  MemberWait(BooleanSupplier hasPeers) {
    this.hasPeers = hasPeers;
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
    parkNs =
        frames >= MANY_FRAMES
            ? Math.max(MIN_PARK_NS, parkNs / 2)
            : Math.min(MAX_PARK_NS, parkNs * 2);
    frames = 0;
    LockSupport.parkNanos(hasPeers.getAsBoolean() ? parkNs : ALONE_PARK_NS);
  }

  @Override
  public void reset() {
    frames = 0;
  }
}
