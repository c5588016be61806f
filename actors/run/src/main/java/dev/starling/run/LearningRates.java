package dev.starling.run;

import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;

/** The learning rates that suit plain gossip and the baselines, which have no anchor. */
public final class LearningRates {
  /** The most by which anchored gossip's best learning rate exceeds that of plain SGD. */
  private static final double MAX_ANCHOR_GAIN = 3;

  private LearningRates() {}

  /**
   * Returns the default learning rate of an optimizer without an anchor. A user's own optimizer
   * keeps any rate, so its default is infinite.
   */
  public static double plainDefault(OptimizerSettings.Rule rule, boolean isTable) {
    return switch (rule) {
      case ADAM -> 0.01;
      case TORCH, TORCH_WITH_OWN_RATE -> Double.POSITIVE_INFINITY;
      case MOMENTUM -> isTable ? 0.003 : 0.03;
      case SGD -> isTable ? 0.03 : 0.3;
    };
  }

  /**
   * Returns the baselines' learning rate divided by that of {@code own}, and at most 1. Returns 1
   * for Adam, whose steps do not grow with the gradient, and so need no lower rate to stay stable.
   */
  static double plainFactor(RunAssembly assembly, OptimizerSettings own) {
    if (own.rule() == OptimizerSettings.Rule.ADAM) {
      return 1;
    }
    return Math.min(
        1, ofBaselines(assembly).schedule().initialRate() / own.schedule().initialRate());
  }

  /**
   * Like {@link #ofBaselines(RunDescription)}, but sparse data keep the run's rate: theirs is high
   * because of the data, not because of the anchor.
   */
  public static OptimizerSettings ofBaselines(RunAssembly assembly) {
    RunDescription run = assembly.description();
    // Under DP-SGD no choice may depend on the rows, and their density does.
    boolean isSparse = !run.privacy().isEnabled() && assembly.data().train().isSparse();
    return isSparse ? run.steps().optimizer() : ofBaselines(run);
  }

  /**
   * Returns the optimizer of a run's baselines. It is the run's own, unless anchored gossip runs
   * above the plain default learning rate. The baselines then get that default, or a third of the
   * run's rate if that is more.
   */
  public static OptimizerSettings ofBaselines(RunDescription run) {
    OptimizerSettings own = run.steps().optimizer();
    if (!run.gossip().algorithm().isAnchored()) {
      return own;
    }
    StepSchedule schedule = own.schedule();
    double plain = plainDefault(own.rule(), run.data().here().isTable());
    double rate = schedule.initialRate();
    return own.withSchedule(
        schedule.withInitialRate(Math.max(Math.min(rate, plain), rate / MAX_ANCHOR_GAIN)));
  }
}
