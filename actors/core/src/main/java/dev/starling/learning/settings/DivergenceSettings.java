package dev.starling.learning.settings;

import dev.starling.check.Check;

/**
 * Thresholds above which a model counts as diverged, and the recovery policy. See {@code
 * DivergenceGuard}.
 *
 * @param parameterBound largest mean absolute parameter of a model or a frame, above 0; a mean, so
 *     that one bound fits models and frames of all sizes
 * @param lossBound largest loss of a mini-batch, above 0
 */
public record DivergenceSettings(double parameterBound, double lossBound, Recovery recovery) {
  public static final double DEFAULT_PARAMETER_BOUND = 1e6;

  /** High enough for squared losses of targets in the millions. */
  public static final double DEFAULT_LOSS_BOUND = 1e15;

  public DivergenceSettings {
    Check.argument(parameterBound > 0, "parameter bound must be above 0: %s", parameterBound);
    Check.argument(lossBound > 0, "loss bound must be above 0, was %s", lossBound);
  }

  public static DivergenceSettings withDefaultBounds(Recovery recovery) {
    return new DivergenceSettings(DEFAULT_PARAMETER_BOUND, DEFAULT_LOSS_BOUND, recovery);
  }

  public boolean restartsFromPush() {
    return recovery == Recovery.RESTART_FROM_PUSH;
  }

  /** Behaviour of a learner that is quarantined because its model diverged. */
  public enum Recovery {
    /** The learner adopts the model of the next complete push and resumes training from it. */
    RESTART_FROM_PUSH,
    /** The learner rejects every push and stops training. */
    STAY_OUT
  }
}
