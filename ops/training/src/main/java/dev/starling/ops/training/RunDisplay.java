package dev.starling.ops.training;

import dev.starling.metrics.MetricsRow;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.SplitTable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Shows the progress of one run outside the terminal, as the live page does. Every method does
 * nothing by default. Called by the thread that executes the run, except where stated.
 */
public interface RunDisplay extends AutoCloseable {
  /** Shows nothing. */
  RunDisplay NONE = new RunDisplay() {};

  /** Shows how the training set is partitioned over the learners. */
  default void showPartitions(SplitTable table) {}

  /** Returns an observer of the run that shows each row and then passes it to {@code rows}. */
  default RunObserver showing(Consumer<MetricsRow> rows) {
    return rows::accept;
  }

  /** Announces a phase after training that cannot be skipped. */
  default void enter(String phase) {}

  /** Announces a phase after training that the viewer can skip with a button of that label. */
  default void enter(String phase, String skipLabel) {}

  /** Shows the completed fraction of the current phase, in [0, 1]. Called by any thread. */
  default void advance(double fraction) {}

  /** Offers the files that {@code directory} holds so far for download. */
  default void offer(RunDirectory directory) {}

  /** Returns true if a viewer stopped the run from this display. */
  default boolean hasStopped() {
    return false;
  }

  /** Returns true while somebody views this display. */
  default boolean isWatched() {
    return false;
  }

  /** Blocks until the last viewer has left or {@code enough} is counted down. */
  default void awaitLastViewer(CountDownLatch enough) throws InterruptedException {}

  @Override
  default void close() {}
}
