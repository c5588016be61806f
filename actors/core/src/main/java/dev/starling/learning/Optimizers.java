package dev.starling.learning;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.algorithm.MomentumOptimizer;
import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.SgdOptimizer;
import dev.starling.learning.settings.OptimizerSettings;

/** Creates the optimizer named in a learner's settings. */
public final class Optimizers {
  private Optimizers() {}

  /**
   * @param parameters length of θ
   * @return a new optimizer, which the caller must close
   */
  public static Optimizer of(OptimizerSettings settings, int parameters) {
    return switch (settings.rule()) {
      case SGD -> new SgdOptimizer(settings.weightDecay());
      case MOMENTUM ->
          new MomentumOptimizer(settings.momentum(), settings.weightDecay(), parameters);
      case ADAM -> new AdamOptimizer(settings.momentum(), settings.weightDecay(), parameters);
    };
  }
}
