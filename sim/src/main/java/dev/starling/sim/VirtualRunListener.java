package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.measure.LastLearners;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ScoredModels;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Evaluation;
import dev.starling.params.ParameterVector;
import dev.starling.run.FinalScores;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.agrona.concurrent.NanoClock;

/** Observes a simulation, on the thread that runs it. All callbacks do nothing by default. */
public interface VirtualRunListener {
  VirtualRunListener NONE = new VirtualRunListener() {};

  /** Called after the learners are created and before the clocks start; attach recorders here. */
  default void onPlaced(VirtualCluster cluster) {}

  /**
   * Returns whether {@link #onLateGrid} is to be called. {@link #onGrid} ends with the measurement
   * of staleness: when the first learner finishes, or at once if there is only one.
   */
  default boolean needsLateGrid() {
    return false;
  }

  /** Called at the grid instants after the last {@link #onGrid}, and at the end; must only read. */
  default void onLateGrid(VirtualCluster cluster) {}

  /** Called with the validation scores behind each metrics row; must only read. */
  default void onScored(VirtualCluster cluster, ScoredModels scored, Evaluation ofMeanModel) {}

  /** Returns whether the mean of the learners' models is to be evaluated along with them. */
  default boolean scoresMeanModel() {
    return false;
  }

  /**
   * Called after each step of a learner; must only read.
   *
   * @param models returns a learner's whole model, valid until its next call; null if the learner
   *     is absent, has diverged or waits for a model
   */
  default void onStepped(IntFunction<ParameterVector> models) {}

  /** Called with the stragglers just before each {@link #onRow}. */
  default void onLast(LastLearners last) {}

  /**
   * Called for each metrics row.
   *
   * @param share the completed fraction of the run, in [0, 1]; NaN while its end is unknown
   */
  default void onRow(MetricsRow row, double share) {}

  /** Called at each instant of the staleness grid until a learner has finished; must only read. */
  default void onGrid(VirtualCluster cluster) {}

  /**
   * Called for each live learner after the clocks have stopped, by ascending id and before its
   * memory is freed; save models here.
   */
  default void onStopped(Learner learner) {}

  /** Receives the final validation scores, and returns the first learner for {@link #onStopped}. */
  default int onScored(List<LearnerScore> validation) {
    return 0;
  }

  /** Receives {@link FinalScores#predictionsOf}, which stays valid after the run. */
  default void onPredicted(IntFunction<float[]> byLearner) {}

  /**
   * Returns false if the final validation scores only rank the learners, for which the curve's rows
   * do.
   */
  default boolean needsWholeValidationSet() {
    return true;
  }

  /**
   * Returns the real time, if the final evaluation may use all cores. Simulations that run side by
   * side leave it empty.
   */
  default Optional<NanoClock> clockOfAllCores() {
    return Optional.empty();
  }

  /** Returns whether to end the run now; polled at each row. */
  default boolean isInterrupted() {
    return false;
  }
}
