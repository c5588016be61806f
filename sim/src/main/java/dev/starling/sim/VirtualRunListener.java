package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.measure.LastLearners;
import dev.starling.metrics.MetricsRow;

/** Hears of a run in virtual time while it goes on, on the thread that runs it. */
public interface VirtualRunListener {
  /** Hears nothing. */
  VirtualRunListener NONE = new VirtualRunListener() {};

  /** Everybody has a slot and no clock runs yet: the time to say who is to be recorded. */
  default void onPlaced(VirtualCluster cluster) {
    // Not everybody records.
  }

  /** Who is behind the others in the row that comes next. */
  default void onLast(LastLearners last) {
    // Not everybody asks.
  }

  /**
   * The run has been measured.
   *
   * @param row as it stands in the metrics
   * @param share of the run that is done, in [0, 1]
   */
  default void onRow(MetricsRow row, double share) {
    // Not everybody watches.
  }

  /**
   * An instant of the staleness grid: the time to look at models, and at nothing else. While no
   * learner has finished.
   */
  default void onGrid(VirtualCluster cluster) {
    // Not everybody looks.
  }

  /**
   * The clocks have stopped, and this learner was there: the time to write its model down. By
   * ascending learner, before anything is freed.
   */
  default void onStopped(Learner learner) {
    // Not everybody keeps models.
  }

  /** Whether the run is to end now, as when somebody interrupts it; asked at each row. */
  default boolean isInterrupted() {
    return false;
  }
}
