package dev.starling.ops.training;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LinkTable;
import dev.starling.run.FinalScores;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TableWorkers;
import dev.starling.rundir.RunDirectory;
import java.util.List;
import java.util.function.Consumer;

/**
 * Submits, stops and reads a real-time run, on an embedded node or a long-running cluster.
 * Thread-safe.
 */
interface ClusterAccess {

  /** Submits the run of a directory; {@code listener} receives its events, on any thread. */
  void submit(RunDescription run, RunDirectory directory, Consumer<RunEvent> listener);

  /** Asks the run to stop early and still produce a result. */
  void endRun(String runId);

  /** Fetches the cluster's status; may block for some seconds, and may throw. */
  ClusterStatus status();

  /** Returns the traffic per link. Call after the run has finished. */
  LinkTable readLinks(RunDescription run, RunResult result);

  /** Passes each learner's model to {@code models}. Call after the run has finished. */
  void readModels(RunResult result, LearnerModels models);

  /** Returns {@link FinalScores#predictionsOf} a learner whose model has been read. */
  float[] readPredictions(RunResult result, int learner);

  /**
   * Lets a long-running cluster delete the results of a run, once its models are written.
   *
   * @param missing the learners whose models could not be read
   */
  default void release(RunDescription run, List<Integer> missing) {}

  /** Returns the other machines that can read a sharded table after the run. */
  default TableWorkers tableWorkers(RunResult result) {
    return TableWorkers.NONE;
  }
}
