package dev.starling.ops.bench;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** Measures throughput by repeating a workload for a given time. */
final class Stopwatch {
  private static final double NANOS = 1e9;
  private static final NanoClock CLOCK = SystemNanoClock.INSTANCE;

  private Stopwatch() {}

  /** A batch of work that takes much longer than reading the clock. */
  @FunctionalInterface
  interface Work {
    /** Runs the batch and returns the number of units processed. */
    double run();
  }

  /** Returns units per second, measured over {@code seconds} or one batch, whichever is longer. */
  static double rate(double seconds, Work work) {
    long begun = CLOCK.nanoTime();
    long enough = begun + (long) (seconds * NANOS);
    double done = 0;
    long now;
    do {
      done += work.run();
      now = CLOCK.nanoTime();
    } while (now < enough);
    return done * NANOS / (now - begun);
  }
}
