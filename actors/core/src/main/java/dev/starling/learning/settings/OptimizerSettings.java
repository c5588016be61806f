package dev.starling.learning.settings;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.algorithm.MomentumOptimizer;
import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.SgdOptimizer;
import dev.starling.check.Check;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Hyperparameters of the local optimizer. The {@link Objective} scales the learning rate η.
 *
 * @param rule the optimizer
 * @param schedule the learning-rate schedule
 * @param momentum β in [0, {@value #MAX_MOMENTUM}]: 0 for plain SGD, β₁ for Adam
 * @param weightDecay d, at least 0
 */
@RecordBuilder
public record OptimizerSettings(
    Rule rule, StepSchedule schedule, double momentum, double weightDecay)
    implements OptimizerSettingsBuilder.With {
  public static final double MAX_MOMENTUM = 0.9999;

  public OptimizerSettings {
    Check.within("momentum", momentum, 0, MAX_MOMENTUM);
    Check.atLeast("weight decay", weightDecay, 0);
    if (rule != Rule.ADAM && rule != sgdWith(momentum)) {
      throw new IllegalArgumentException(rule + " does not go with a momentum of " + momentum);
    }
  }

  /** Creates settings for SGD, with momentum if {@code momentum} is above 0. */
  public OptimizerSettings(StepSchedule schedule, double momentum, double weightDecay) {
    this(sgdWith(momentum), schedule, momentum, weightDecay);
  }

  /** Creates the optimizer for a θ of the given length. The caller must close it. */
  public Optimizer create(int parameters) {
    return switch (rule) {
      case SGD -> new SgdOptimizer(weightDecay);
      case MOMENTUM -> new MomentumOptimizer(momentum, weightDecay, parameters);
      case ADAM -> new AdamOptimizer(momentum, weightDecay, parameters);
    };
  }

  private static Rule sgdWith(double momentum) {
    return momentum > 0 ? Rule.MOMENTUM : Rule.SGD;
  }

  /** The supported optimizers. */
  public enum Rule {
    /** See {@link SgdOptimizer}. */
    SGD,
    /** See {@link MomentumOptimizer}. */
    MOMENTUM,
    /** See {@link AdamOptimizer}. */
    ADAM
  }
}
