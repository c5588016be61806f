package dev.starling.sim.trial;

import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import dev.starling.sim.VirtualCluster;

/**
 * Measures time to accuracy: when every learner that has a model first reaches a test accuracy of
 * {@value #ACCURACY}. One learner below the target decides a check, so each check starts with the
 * learner that failed last, and usually ends there. Not thread-safe.
 */
final class TargetProbe implements AutoCloseable {
  private static final double ACCURACY = 0.8;

  private final Workspace workspace;
  private final DataSet test;
  private int suspect;
  private double seconds = Double.NaN;
  private double megabytes = Double.NaN;

  TargetProbe(RunAssembly assembly) {
    workspace = assembly.newWorkspace();
    test = assembly.data().test();
  }

  void look(VirtualCluster cluster) {
    if (Double.isNaN(seconds) && isReached(cluster)) {
      seconds = cluster.nowNs() / 1e9;
      megabytes = cluster.network().bytes() / 1e6;
    }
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
        if (!(workspace.evaluate(learner.model(), test).accuracy() >= ACCURACY)) {
          return false;
        }
        hasListener = true;
      }
      suspect = (suspect + 1) % cluster.size();
    }
    return hasListener;
  }
}
