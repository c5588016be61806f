package dev.starling.ops.terminal;

import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.agrona.CloseHelper;

/**
 * Progress indicator: a bar on a terminal, otherwise a line about every {@value #PLAIN_STEP} %.
 * Used by one thread at a time.
 */
public final class WorkProgress implements AutoCloseable {
  private static final int FULL = 100;
  private static final int PLAIN_STEP = 10;

  private final Console console;
  private final ProgressBar bar;
  private final boolean silent;
  private int nextPlain;
  private int openEndedCalls;

  private WorkProgress(Console console, ProgressBar bar, boolean silent) {
    this.console = console;
    this.bar = bar;
    this.silent = silent;
  }

  /**
   * @param task the label before the bar
   * @param quiet whether to suppress all output
   */
  public static WorkProgress on(Console console, String task, boolean quiet) {
    boolean drawn = console.isTerminal() && !quiet;
    return new WorkProgress(console, drawn ? bar(console, task) : null, quiet);
  }

  private static ProgressBar bar(Console console, String task) {
    return new ProgressBarBuilder()
        .setTaskName(task)
        .setInitialMax(FULL)
        .setUnit("%", 1)
        .setStyle(ProgressBarStyle.ASCII)
        .setConsumer(new ConsoleProgressBarConsumer(console.people(), console.width() - 1))
        .build();
  }

  /**
   * Updates the progress.
   *
   * @param share the completed fraction, in [0, 1]; NaN while the end is unknown
   * @param line status text shown next to the percentage; if empty, nothing is printed without a
   *     terminal
   */
  public void show(double share, String line) {
    int percent = (int) (FULL * share);
    if (bar != null) {
      bar.setExtraMessage(line);
      bar.stepTo(percent);
    } else if (Double.isNaN(share)) {
      // One line for each doubling of the work.
      if (!silent && !line.isEmpty() && Integer.bitCount(++openEndedCalls) == 1) {
        console.people().println("       " + line);
      }
    } else if (!silent && !line.isEmpty() && percent >= nextPlain) {
      console.people().println("%3d %%  %s".formatted(percent, line));
      nextPlain = percent - percent % PLAIN_STEP + PLAIN_STEP;
    }
  }

  @Override
  public void close() {
    CloseHelper.close(bar);
  }
}
