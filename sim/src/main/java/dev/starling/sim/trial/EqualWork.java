package dev.starling.sim.trial;

import dev.starling.config.RunConfig;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.run.ChurnOptions;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.VirtualRunListener;
import dev.starling.sim.experiment.TrialPlan;
import java.util.stream.IntStream;

/**
 * Gives all algorithms the same gradient budget. In a synchronous run each learner makes {@code
 * run.updates} updates. In an asynchronous run each makes as many as it can, and the run ends when
 * the mean per learner reaches that number: with a per-learner limit, fast learners would idle at
 * the end and leave the shared model to the stragglers. Synchronous runs with churn also end by the
 * mean. Stateless.
 */
final class EqualWork {
  private EqualWork() {}

  /** Returns {@code plan} with the stopping rule for its algorithm. */
  static TrialPlan of(TrialPlan plan, long seed) {
    RunConfig config = plan.config(seed);
    RunDescription run = config.describe("trial");
    if (plan.condition() == null || !run.clock().isPaced() || run.limits().updates() == 0) {
      return plan;
    }
    ChurnOptions churn = VirtualOptionsReader.read(config.virtual(), run).churn();
    if (!run.gossip().isInRounds()) {
      return ofDuration(seconds(run, churn), plan);
    }
    if (!churn.hasAbsences()) {
      return plan;
    }
    // No formula gives the time that rounds wait for absent learners, so a pilot run with tiny
    // batches measures it.
    double guess = seconds(run, churn);
    double made = meanUpdates(ofDuration(guess, plan).under("steps.batch=1").config(seed));
    return ofDuration(guess * run.limits().updates() / Math.max(1, made), plan);
  }

  private static TrialPlan ofDuration(double seconds, TrialPlan plan) {
    return plan.under("run.updates=0", "run.seconds=" + seconds);
  }

  private static double meanUpdates(RunConfig config) {
    RunDescription run = config.describe("trial");
    VirtualOutcome outcome =
        VirtualRun.run(
            RunAssembly.open(run),
            VirtualOptionsReader.read(config.virtual(), run),
            VirtualRunListener.NONE);
    return (double) outcome.counters().get(LearnerCounter.UPDATES) / run.learners();
  }

  /**
   * Returns the time at which learners of unequal speed have made the updates of {@code run} on
   * average.
   */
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
