package dev.starling.sim.trial;

import dev.starling.config.RunConfig;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.ChurnOptions;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.VirtualRunListener;
import dev.starling.sim.experiment.TrialPlan;
import java.util.stream.IntStream;

/**
 * The same number of gradients for all algorithms. In rounds each learner makes {@code
 * run.updates}. Who waits for nobody makes as many as it can, and such a run ends when all learners
 * together have made that many each in the mean: held to the same number, fast learners would sit
 * idle in the end, and leave the common model to the slow ones. So do runs in rounds whose learners
 * come and go. Stateless.
 */
final class EqualWork {
  private EqualWork() {}

  /** The configuration of a run of {@code plan}, with the end that its algorithm is to have. */
  static RunConfig config(TrialPlan plan, long seed) {
    RunConfig config = plan.config(seed);
    RunDescription run = config.describe("trial");
    if (plan.condition() == null || !run.clock().isPaced() || run.limits().updates() == 0) {
      return config;
    }
    ChurnOptions churn = VirtualOptionsReader.read(config.virtual(), run).churn();
    if (!run.gossip().isInRounds()) {
      return lasting(seconds(run, churn), plan).config(seed);
    }
    if (!churn.takesLearnersAway()) {
      return config;
    }
    // How long rounds wait for those who are gone has no formula: a run with tiny batches tells.
    double guess = seconds(run, churn);
    double made = meanUpdates(lasting(guess, plan).under("steps.batch=1").config(seed));
    return lasting(guess * run.limits().updates() / Math.max(1, made), plan).config(seed);
  }

  private static TrialPlan lasting(double seconds, TrialPlan plan) {
    return plan.under("run.updates=0", "run.seconds=" + seconds);
  }

  private static double meanUpdates(RunConfig config) {
    RunDescription run = config.describe("trial");
    VirtualOutcome outcome =
        VirtualRun.run(
            RunAssembly.open(run),
            VirtualOptionsReader.read(config.virtual(), run),
            VirtualRunListener.NONE);
    return (double) outcome.counters().updates() / run.learners();
  }

  /** When learners of their own speeds have made the updates of {@code run} in the mean. */
  static double seconds(RunDescription run, ChurnOptions churn) {
    double speed =
        IntStream.range(0, run.learners())
            .mapToDouble(learner -> run.clock().speedOf(learner, run.learners()))
            .average()
            .orElseThrow();
    double cycle = churn.meanUpSeconds() + churn.meanDownSeconds();
    double present = churn.meanUpSeconds() > 0 ? churn.meanUpSeconds() / cycle : 1;
    return run.limits().updates() / (run.clock().updateRate() * speed * present);
  }
}
