package dev.starling.ops.training;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LinkTable;
import dev.starling.run.RunDescription;
import java.util.function.Consumer;

/**
 * How a run in real time is submitted, ended and read, on an own node or on a standing cluster.
 * Used by any thread.
 */
interface ClusterAccess {

  /** Submits a run; {@code listener} hears of it, on any thread. */
  void submit(RunDescription run, Consumer<RunEvent> listener);

  /** Asks for an early end, with a result. */
  void endRun(String runId);

  /** How the cluster stands; may wait some seconds for its answer, and fail. */
  ClusterStatus status();

  /** What each link has carried, when the run has ended. */
  LinkTable readLinks(RunDescription run, RunResult result);

  /** Has {@code models} keep each learner's, when the run has ended. */
  void readModels(RunResult result, LearnerModels models);
}
