package dev.starling.sim.trial;

import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import dev.starling.sim.VirtualCluster;

/**
 * Notes when every learner that has a model first tells {@value #ACCURACY} of the test part right.
 * One that does not is enough to say no, so a look begins with the one that failed last, and mostly
 * ends there. Used by one thread.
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

  /** Virtual time until then; NaN before. */
  double seconds() {
    return seconds;
  }

  /** What all have sent until then; NaN before. */
  double megabytes() {
    return megabytes;
  }

  @Override
  public void close() {
    workspace.close();
  }

  private boolean isReached(VirtualCluster cluster) {
    boolean isAnybodyThere = false;
    for (int looked = 0; looked < cluster.size(); looked++) {
      Learner learner = cluster.learner(suspect);
      if (learner != null && learner.state() != LearnerState.AWAITING_MODEL) {
        if (!(workspace.evaluate(learner.parameters(), test).accuracy() >= ACCURACY)) {
          return false;
        }
        isAnybodyThere = true;
      }
      suspect = (suspect + 1) % cluster.size();
    }
    return isAnybodyThere;
  }
}
