package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategy of a media driver whose cores belong to another program. Its parks double while
 * it has no work, and none is shorter than the {@link DelayTolerance}. Used by one thread.
 */
final class SavingDriverWait implements IdleStrategy {
  /** A UDP window of 128 KiB per round trip of four such parks is about 1 Gbit/s. */
  private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(250);

  private static final long MAX_PARK_NS = 16 * MIN_PARK_NS;

  private final LongSupplier toleratedNs;
  private long parkNs = MIN_PARK_NS;

  SavingDriverWait(LongSupplier toleratedNs) {
    this.toleratedNs = toleratedNs;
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
    LockSupport.parkNanos(Math.max(parkNs, toleratedNs.getAsLong()));
    parkNs = Math.min(MAX_PARK_NS, 2 * parkNs);
  }

  @Override
  public void reset() {
    parkNs = MIN_PARK_NS;
  }
}
