package dev.starling.sim.experiment;

import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;

/**
 * Local SGD baseline with the same communication budget as a gossip run: every P mini-batches, all
 * learners average their models. A ring all-reduce sends 2(n−1)/n models per learner, and gossip
 * sends λ/r per update of τ mini-batches, so P = τ·2(n−1)/n·r/λ, rounded, equalizes the bytes. If P
 * is below 1, the learners average after every mini-batch and send fewer bytes than gossip.
 * Immutable.
 *
 * @param run the gossip run, with a fixed gossip rate above 0
 */
record SynchronousAveraging(RunDescription run) {

  /**
   * Converts a gossip plan to local SGD, with one mini-batch per update so that P can be any
   * integer.
   */
  TrialPlan inRounds(TrialPlan gossip) {
    return gossip
        .with("algorithm.name=local-sgd")
        .with("algorithm.sync-period=" + batchesPerRound())
        .with("steps.tau=1")
        .with("run.updates=" + batches())
        .with("clock.update-rate=" + run.clock().updateRate() * run.steps().perUpdate());
  }

  /** Returns the total bytes that ring all-reduce would send, over all learners. */
  double bytes() {
    int parameters;
    RunAssembly assembly = RunAssembly.open(run);
    try (Workspace workspace = assembly.newWorkspace()) {
      parameters = assembly.sentParameters(workspace);
    }
    double rounds = Math.floorDiv(batches(), batchesPerRound());
    return rounds * 2 * (run.learners() - 1.0) * parameters * Float.BYTES;
  }

  private long batches() {
    return run.limits().updates() * run.steps().perUpdate();
  }

  private long batchesPerRound() {
    double models = 2 * (run.learners() - 1.0) / run.learners();
    double perUpdate = run.gossip().rate() / run.clock().updateRate();
    return Math.max(1, Math.round(run.steps().perUpdate() * models / perUpdate));
  }
}
