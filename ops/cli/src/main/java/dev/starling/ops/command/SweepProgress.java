package dev.starling.ops.command;

import static dev.starling.summary.NumberFormats.count;

import dev.starling.ops.terminal.Console;
import dev.starling.sim.sweep.SweepListener;
import dev.starling.summary.NumberFormats;
import org.agrona.concurrent.NanoClock;

/**
 * Reports a sweep's progress and the remaining time, estimated from the rate since this invocation
 * began. Overwrites one line on a terminal; otherwise prints a line every few seconds. Used by one
 * thread.
 */
final class SweepProgress implements SweepListener {
  private static final double NANOS = 1e9;
  private static final long PAUSE_NS = 10_000_000_000L;

  private final Console console;
  private final NanoClock clock;
  private final long startNs;
  private long lastNs;

  SweepProgress(Console console, NanoClock clock) {
    this.console = console;
    this.clock = clock;
    startNs = clock.nanoTime();
    lastNs = startNs;
  }

  @Override
  public void onRun(int done, int total, double share) {
    long now = clock.nanoTime();
    boolean ends = done == total;
    boolean begins = share == 0;
    if (!console.isTerminal() && !ends && !begins && now - lastNs < PAUSE_NS) {
      return;
    }
    lastNs = now;
    double elapsed = (now - startNs) / NANOS;
    String left =
        begins || ends ? "" : ", " + NumberFormats.clock(elapsed * (1 - share) / share) + " left";
    String line =
        "%s  %s of %s runs%s"
            .formatted(NumberFormats.clock(elapsed), count(done), count(total), left);
    if (console.isTerminal()) {
      console.overwrite(line + (ends ? "\n" : ""));
    } else {
      console.people().println(line);
    }
  }

  @Override
  public void onWarning(String warning) {
    console.warn(warning);
  }
}
