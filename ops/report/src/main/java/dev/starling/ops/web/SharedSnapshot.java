package dev.starling.ops.web;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * The state of a run as bytes, made at most once a second however many ask for it. Used by any
 * thread.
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

  /** The same array as long as nothing has changed; not to be written to. */
  synchronized byte[] get() {
    long nowNs = clock.nanoTime();
    long told = board.changes();
    if (latest == null || (told != changes && nowNs - madeNs >= PERIOD_NS)) {
      changes = told;
      madeNs = nowNs;
      latest = ("data: " + board.json() + "\n\n").getBytes(StandardCharsets.UTF_8);
    }
    return latest;
  }
}
