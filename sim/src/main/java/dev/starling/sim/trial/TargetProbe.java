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
import java.util.function.IntFunction;

/**
 * Measures time to accuracy: when every learner that has a model first reaches the plan's {@link
 * TrialPlan.Target}. One learner below the target decides a check of the test accuracy, so each
 * check starts with the learner that failed last, and usually ends there. Not thread-safe.
 */
final class TargetProbe implements AutoCloseable {
  private final Workspace workspace;
  private final IntFunction<DataSet> test;
  private final TrialPlan.Target target;

  private int suspect;
  private double seconds = Double.NaN;
  private double megabytes = Double.NaN;

  TargetProbe(RunAssembly assembly, TrialPlan plan) {
    target = plan.target(assembly.description());
    workspace = assembly.newWorkspace();
    test = learner -> assembly.partOf(learner, assembly.data().test());
  }

  /** Returns whether the test accuracy needs further checks after the staleness window. */
  boolean needsLateLooks() {
    return !target.endsRun() && Double.isNaN(seconds);
  }

  void look(VirtualCluster cluster) {
    if (!target.endsRun() && Double.isNaN(seconds) && isReached(cluster)) {
      note(cluster);
    }
  }

  /** Applies {@code run.until} to the validation scores of the learners that have a model. */
  void look(VirtualCluster cluster, List<LearnerScore> scores) {
    String name = target.score().criterion().name();
    boolean isMet =
        !scores.isEmpty()
            && scores.stream()
                .allMatch(each -> !each.quarantined() && target.score().isMetBy(each.score(name)));
    if (target.endsRun() && Double.isNaN(seconds) && isMet) {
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
        if (!target.score().isMetBy(workspace.evaluate(learner.model(), test.apply(suspect)))) {
          return false;
        }
        hasListener = true;
      }
      suspect = (suspect + 1) % cluster.size();
    }
    return hasListener;
  }
}
