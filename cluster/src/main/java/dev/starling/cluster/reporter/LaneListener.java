package dev.starling.cluster.reporter;

import dev.starling.cluster.NodeName;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.NodeState;
import dev.starling.data.HeapFullException;
import dev.starling.python.PythonWatch;
import dev.starling.run.AnnealVote;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Forwards events of the lanes to the node's reporter, or to the log. */
record LaneListener(
    String runId,
    String node,
    PythonWatch python,
    RunHost.Listener run,
    Consumer<Runnable> asReporter,
    ErrorReports errors,
    Logger log)
    implements PreparedRun.Listener {
  @Override
  public void onFinished(int learner) {
    asReporter.accept(() -> run.onFinished(learner));
  }

  @Override
  public void onVoted(AnnealVote vote) {
    asReporter.accept(() -> run.onVoted(vote));
  }

  @Override
  public void onResumed(ResumedLearner learner) {
    asReporter.accept(() -> run.onResumed(learner));
  }

  @Override
  public void onFailed(int learner, Throwable fault) {
    String cause = "learner " + learner + " failed: " + errors.ofLearner(runId, learner, fault);
    FaultKind kind = HeapFullException.isIn(fault) ? FaultKind.HEAP : FaultKind.OTHER;
    boolean isOfCode =
        kind == FaultKind.OTHER
            && !(fault instanceof OutOfMemoryError
                || fault instanceof InternalError
                || fault instanceof DataPlaneException);
    python.markFailed();
    asReporter.accept(
        () -> run.onFailed(new NodeState.Failure(NodeName.before(node, cause), kind, isOfCode)));
  }

  @Override
  public void onLeft(int learner, long updates) {
    asReporter.accept(() -> run.onLeft(learner, updates));
  }

  @Override
  public void onQuarantined(int learner, String reason) {
    log.warn("learner {} is quarantined: {}", learner, reason);
  }

  @Override
  public void onFreshModel(int learner) {
    log.warn("learner {} restarted, received no model, and starts with a fresh one", learner);
  }

  @Override
  public void onStepsRefused(int learner, String reason) {
    CoordinatorMessage.StepsRefused refused =
        new CoordinatorMessage.StepsRefused(runId, learner, reason);
    log.warn("run {}: {}", runId, refused.text());
    asReporter.accept(() -> run.report(refused));
  }

  @Override
  public void onUnfit(int learner, String reason) {
    log.warn("learner {}: a checkpoint cannot be used: {}", learner, reason);
  }

  @Override
  public void onUnsaved(String reason) {
    log.warn("a checkpoint could not be saved; the run continues and will retry: {}", reason);
  }
}
