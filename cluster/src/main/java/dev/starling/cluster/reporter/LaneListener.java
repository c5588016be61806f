package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.lane.ResumedLearner;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;

/** Forwards events of the lanes to the node's reporter, or to the log. */
record LaneListener(
    String runId,
    IntConsumer whenFinished,
    Consumer<ResumedLearner> whenResumed,
    ErrorReports errors,
    Logger log)
    implements PreparedRun.Listener {
  @Override
  public void onFinished(int learner) {
    whenFinished.accept(learner);
  }

  @Override
  public void onResumed(ResumedLearner learner) {
    whenResumed.accept(learner);
  }

  @Override
  public String onFailed(int learner, Throwable fault) {
    return errors.ofLearner(runId, learner, fault);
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
  public void onUnfit(int learner, String reason) {
    log.warn("learner {}: a checkpoint cannot be used: {}", learner, reason);
  }

  @Override
  public void onUnsaved(String reason) {
    log.warn("a checkpoint could not be saved; the run continues and will retry: {}", reason);
  }
}
