package dev.starling.ops.web;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Cache of the run's state as a server-sent event, rebuilt at most about once a second regardless
 * of the number of viewers. Thread-safe.
 */
final class SharedSnapshot {
  private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(900);

  private final RunBoard board;
  private final NanoClock clock;
  private byte[] latest;
  private long madeNs;
  private long changes;

  SharedSnapshot(RunBoard board, NanoClock clock) {
    this.board = board;
    this.clock = clock;
  }

  /**
   * Returns the event, as the same array instance until the state changes. Callers must not modify
   * it.
   */
  synchronized byte[] get() {
    long nowNs = clock.nanoTime();
    long changeCount = board.changes();
    if (latest == null || (changeCount != changes && nowNs - madeNs >= PERIOD_NS)) {
      changes = changeCount;
      madeNs = nowNs;
      latest = ("data: " + board.json() + "\n\n").getBytes(StandardCharsets.UTF_8);
    }
    return latest;
  }
}
