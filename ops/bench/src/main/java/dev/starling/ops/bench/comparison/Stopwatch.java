package dev.starling.ops.bench.comparison;

import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** Measures throughput by repeating a workload for a given time. */
public final class Stopwatch {
  public static final double NS_PER_SECOND = 1e9;
  private static final NanoClock CLOCK = SystemNanoClock.INSTANCE;

  private Stopwatch() {}

  /**
   * Returns units per second, measured over {@code seconds} or one batch, whichever is longer.
   *
   * @param work runs a batch and returns the number of units processed
   */
  public static double rate(double seconds, DoubleSupplier work) {
    long begun = CLOCK.nanoTime();
    long enough = begun + (long) (seconds * NS_PER_SECOND);
    double done = 0;
    long now;
    do {
      done += work.getAsDouble();
      now = CLOCK.nanoTime();
    } while (now < enough);
    return done * NS_PER_SECOND / (now - begun);
  }

  /** Parks the calling thread for {@code seconds}, while others do the measured work. */
  public static void pause(double seconds) {
    long untilNs = CLOCK.nanoTime() + (long) (seconds * NS_PER_SECOND);
    while (CLOCK.nanoTime() < untilNs) {
      LockSupport.parkNanos(untilNs - CLOCK.nanoTime());
    }
  }
}
