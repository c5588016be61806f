package dev.starling.sim.trial;

import dev.starling.config.RunConfig;
import dev.starling.learning.Learner;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunAssembly;
import dev.starling.sim.experiment.TrialPlan;
import java.util.function.Consumer;

/** Takes what the runs of an experiment produce besides their metrics. Must be thread-safe. */
public interface TrialOutput {
  TrialOutput NONE = new TrialOutput() {};

  /** Returns the consumer of one run's rows of metrics. Tuning runs have one too. */
  default Consumer<MetricsRow> rowsOf(TrialPlan plan, long seed) {
    return _ -> {};
  }

  /** Returns whether {@link #modelsOf} is wanted. */
  default boolean keepsModels() {
    return false;
  }

  /** Returns the consumer of the stopped learners of one run in virtual time, unless it tunes. */
  default Consumer<Learner> modelsOf(TrialPlan plan, RunConfig config, RunAssembly assembly) {
    return _ -> {};
  }
}
