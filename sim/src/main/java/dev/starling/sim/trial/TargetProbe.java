package dev.starling.sim.trial;

import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.measure.LearnerScore;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.experiment.TrialPlan;
import java.util.List;

/**
 * Measures time to accuracy: when every learner that has a model first reaches the plan's test
 * accuracy, by default {@value #DEFAULT_ACCURACY}. One learner below the target decides a check, so
 * each check starts with the learner that failed last, and usually ends there.
 *
 * <p>If only {@code run.until} states a target, the run ends at that validation accuracy, possibly
 * before the test accuracy has followed. The end of the run then counts. Not thread-safe.
 */
final class TargetProbe implements AutoCloseable {
  private static final double DEFAULT_ACCURACY = 0.8;

  private final Workspace workspace;
  private final DataSet test;
  private final double accuracy;
  private final double untilAccuracy;
  private final boolean followsEarlyStop;
  private int suspect;
  private double seconds = Double.NaN;
  private double megabytes = Double.NaN;

  TargetProbe(RunAssembly assembly, TrialPlan plan) {
    boolean isStated = plan.targetAccuracy() > 0;
    accuracy = isStated ? plan.targetAccuracy() : DEFAULT_ACCURACY;
    followsEarlyStop =
        !isStated
            && assembly.description().limits().untilAccuracy() > 0
            && plan.behaviourVersion() > 5;
    untilAccuracy = assembly.description().limits().untilAccuracy();
    workspace = assembly.newWorkspace();
    test = assembly.data().test();
  }

  void look(VirtualCluster cluster) {
    if (!followsEarlyStop && Double.isNaN(seconds) && isReached(cluster)) {
      note(cluster);
    }
  }

  /** Applies the criterion of {@code run.until} to the validation scores. */
  void look(VirtualCluster cluster, List<LearnerScore> scores) {
    double worst =
        scores.stream()
            .mapToDouble(LearnerScore::accuracy)
            .filter(Double::isFinite)
            .min()
            .orElse(0);
    if (followsEarlyStop && Double.isNaN(seconds) && worst >= untilAccuracy) {
      note(cluster);
    }
  }

  private void note(VirtualCluster cluster) {
    seconds = cluster.nowNs() / 1e9;
    megabytes = cluster.network().bytes() / 1e6;
  }

  /** Returns the virtual time at which the target was reached; NaN until then. */
  double seconds() {
    return seconds;
  }

  /** Returns the total traffic up to reaching the target; NaN until then. */
  double megabytes() {
    return megabytes;
  }

  @Override
  public void close() {
    workspace.close();
  }

  private boolean isReached(VirtualCluster cluster) {
    boolean hasListener = false;
    for (int looked = 0; looked < cluster.size(); looked++) {
      Learner learner = cluster.learner(suspect);
      if (learner != null && learner.state() != LearnerState.AWAITING_MODEL) {
        if (!(workspace.evaluate(learner.model(), test).accuracy() >= accuracy)) {
          return false;
        }
        hasListener = true;
      }
      suspect = (suspect + 1) % cluster.size();
    }
    return hasListener;
  }
}
