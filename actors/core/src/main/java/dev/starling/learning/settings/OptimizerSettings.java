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
 * @param squareDecay β₂ of Adam, in [0, 1)
 * @param clipNorm the Euclidean norm to which a longer gradient is scaled; 0 for no clipping
 */
@RecordBuilder
public record OptimizerSettings(
    Rule rule,
    StepSchedule schedule,
    double momentum,
    double weightDecay,
    double squareDecay,
    double clipNorm)
    implements OptimizerSettingsBuilder.With {
  public static final double MAX_MOMENTUM = 0.9999;

  public OptimizerSettings {
    Check.within("momentum", momentum, 0, MAX_MOMENTUM);
    Check.atLeast("weight decay", weightDecay, 0);
    Check.atLeast("clip norm", clipNorm, 0);
    if (rule != Rule.ADAM && !rule.isTorch() && rule != sgdWith(momentum)) {
      throw new IllegalArgumentException(rule + " does not go with a momentum of " + momentum);
    }
  }

  /** Creates settings without clipping, and with the usual β₂. */
  public OptimizerSettings(Rule rule, StepSchedule schedule, double momentum, double weightDecay) {
    this(rule, schedule, momentum, weightDecay, AdamOptimizer.DEFAULT_SQUARE_DECAY, 0);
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
      case ADAM -> new AdamOptimizer(momentum, squareDecay, weightDecay, parameters);
      case TORCH, TORCH_WITH_OWN_RATE ->
          throw new IllegalStateException("only a PyTorch model can make its own optimizer");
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
    ADAM,
    /** The optimizer that a PyTorch model names, which gets the initial learning rate. */
    TORCH,
    /** The model's optimizer if no rate is stated. The schedule's rate is then only a unit. */
    TORCH_WITH_OWN_RATE;

    public boolean isTorch() {
      return this == TORCH || this == TORCH_WITH_OWN_RATE;
    }
  }
}
