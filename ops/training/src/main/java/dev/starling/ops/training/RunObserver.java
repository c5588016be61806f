package dev.starling.ops.training;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.measure.LastLearners;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Receives a run's metrics rows, and any further events that its trainer provides. Called on the
 * thread that trains or follows the run.
 */
@FunctionalInterface
public interface RunObserver extends Consumer<MetricsRow> {

  /** Receives details that accompany the next row of a real-time run. */
  default void onProgress(RunProgress progress) {}

  /** Receives the stragglers that accompany the next row of a virtual-time run. */
  default void onLast(LastLearners last) {}

  /** Called after training has stopped, with a description of the current phase. */
  default void onPhase(String next) {}

  /**
   * Receives a membership event.
   *
   * @param atSeconds the run time of the event
   * @param text a one-line description
   */
  default void onEvent(double atSeconds, String text) {}

  /**
   * Provides access to the status of the run's cluster.
   *
   * @param status fetches the status; callable from any thread, and may throw or block for some
   *     seconds
   */
  default void onCluster(Supplier<ClusterStatus> status) {}
}
