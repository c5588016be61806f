package dev.starling.ops.training;

import dev.starling.cluster.messages.RunEvent;
import dev.starling.measure.RunProgress;
import dev.starling.ops.terminal.Console;
import dev.starling.run.RunDescription;
import dev.starling.summary.NumberFormats;
import java.util.HashSet;
import java.util.Set;

/**
 * Shows a run's progress: one line updated in place on a terminal, otherwise a new line every
 * {@value #PLAIN_SECONDS} seconds of run time. Membership events are printed above it. Not
 * thread-safe.
 */
final class LiveView {
  static final double PLAIN_SECONDS = 5;
  private static final double PLAIN_SHARE = 0.25;
  private static final int PLAIN_WIDTH = 200;

  private final Set<String> loadingLines = new HashSet<>();
  private final Console console;
  private final ProgressLine line;
  private final boolean quiet;
  private double elapsedSeconds;
  private double nextPlainSeconds;
  private double nextPlainShare;
  private double epochsPerUpdate = Double.NaN;
  private boolean drawn;

  /**
   * @param quiet whether to suppress all output
   * @param verbose whether the line includes gossip metrics
   */
  LiveView(Console console, RunDescription run, boolean quiet, boolean verbose) {
    this.console = console;
    this.quiet = quiet;
    line = verbose ? new LiveLine(run) : new PlainLine(run);
  }

  /** Adds the epochs to the line; NaN leaves them out. */
  void countEpochs(double perUpdate) {
    epochsPerUpdate = perUpdate;
  }

  private String render(RunProgress progress, int width) {
    String text = line.render(progress, width);
    double epochs = epochsPerUpdate * progress.updatesTotal();
    String longer = text + "  epoch " + NumberFormats.fixed(epochs, 1);
    return Double.isNaN(epochs) || longer.length() > width ? text : longer;
  }

  void show(RunProgress progress) {
    if (quiet) {
      return;
    }
    elapsedSeconds = progress.elapsedSeconds();
    if (console.isTerminal()) {
      // The last column stays free: writing there would wrap the line.
      console.overwrite(render(progress, console.width() - 1));
      drawn = true;
    } else if (progress.elapsedSeconds() >= nextPlainSeconds) {
      console.people().println(render(progress, PLAIN_WIDTH));
      nextPlainSeconds = progress.elapsedSeconds() + PLAIN_SECONDS;
    }
  }

  /**
   * Shows the progress of a phase after training.
   *
   * @param share the completed fraction, in [0, 1]
   */
  void show(String text, double share) {
    if (quiet) {
      return;
    }
    if (console.isTerminal()) {
      console.overwrite(text);
      drawn = true;
    } else if (share >= nextPlainShare) {
      console.people().println(text);
      nextPlainShare = share + PLAIN_SHARE;
    }
  }

  /** Shows that a node is reading data. */
  void showLoading(String text) {
    if (console.isTerminal()) {
      show(text, 0);
    } else if (!quiet && loadingLines.add(text)) {
      console.people().println(text);
    }
  }

  /** Prints a membership event as a permanent line. */
  void tell(RunEvent.MembershipChange event) {
    if (quiet) {
      return;
    }
    double at = Double.isNaN(event.atSeconds()) ? elapsedSeconds : event.atSeconds();
    if (drawn) {
      // Erase the progress line, so that its tail does not remain.
      console.overwrite("");
    }
    console.people().println(NumberFormats.clock(at) + "  " + event.text());
    drawn = false;
  }

  /** Terminates the progress line, leaving it visible. */
  void end() {
    if (drawn) {
      console.people().println();
      drawn = false;
    }
  }
}
