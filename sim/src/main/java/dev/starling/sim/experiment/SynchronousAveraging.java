package dev.starling.sim.experiment;

import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;

/**
 * Local SGD in the place of a run's gossip, with as many bytes: every P mini-batches all learners
 * take the mean of all models. A ring all-reduce sends 2(n−1)/n models per learner, where gossip
 * sends λ/r per update of τ mini-batches; so P = τ·2(n−1)/n·r/λ mini-batches, rounded, make the
 * bytes equal. Where that is below 1 the mean is taken after every one, with fewer bytes than
 * gossip has. Immutable.
 *
 * @param run whose gossip rate is fixed and above 0
 */
record SynchronousAveraging(RunDescription run) {

  /** The same run by local SGD. Its updates have one mini-batch each, so that P is free. */
  TrialPlan inRounds(TrialPlan gossip) {
    return gossip
        .with("algorithm.name=local-sgd")
        .with("algorithm.sync-period=" + batchesPerRound())
        .with("steps.tau=1")
        .with("run.updates=" + batches())
        .with("clock.update-rate=" + run.clock().updateRate() * run.steps().perUpdate());
  }

  /** What a ring all-reduce would send, for all learners together. */
  double bytes() {
    int parameters;
    try (Workspace workspace = RunAssembly.open(run).newWorkspace()) {
      parameters = workspace.parameters();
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
