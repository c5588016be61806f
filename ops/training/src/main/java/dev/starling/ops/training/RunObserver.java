package dev.starling.ops.training;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.measure.LastLearners;
import dev.starling.metrics.MetricsRow;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Hears how a run goes: its rows, and whatever else its host can tell. Called by the thread that
 * trains or follows the run.
 */
@FunctionalInterface
public interface RunObserver extends Consumer<MetricsRow> {

  /** More about the row that comes next, from a run in real time. */
  default void onProgress(RunProgress progress) {}

  /** Who is behind the others when the row comes that is next, from a run in virtual time. */
  default void onLast(LastLearners last) {}

  /** The clocks stand, and {@code next} is done. */
  default void onPhase(String next) {}

  /**
   * Somebody has come or gone.
   *
   * @param atSeconds run time
   * @param text one line
   */
  default void onEvent(double atSeconds, String text) {}

  /**
   * There is a cluster that can be asked how its nodes stand.
   *
   * @param status asks it, on any thread; may fail or wait some seconds
   */
  default void onCluster(Supplier<ClusterStatus> status) {}
}
