package dev.starling.learning.settings;

/**
 * When a model counts as diverged: see {@code DivergenceGuard}.
 *
 * @param parameterBound largest mean absolute parameter of a model or a frame, above 0; a mean, so
 *     that one bound fits models and frames of all sizes
 * @param lossBound largest loss of a mini-batch, above 0
 * @param recovery what a quarantined learner does
 */
public record DivergenceSettings(double parameterBound, double lossBound, Recovery recovery) {
  public static final double DEFAULT_PARAMETER_BOUND = 1e6;

  /** High enough for squared losses of targets in the millions. */
  public static final double DEFAULT_LOSS_BOUND = 1e15;

  public DivergenceSettings {
    if (!(parameterBound > 0)) {
      throw new IllegalArgumentException("parameter bound must be above 0: " + parameterBound);
    }
    if (!(lossBound > 0)) {
      throw new IllegalArgumentException("loss bound must be above 0, was " + lossBound);
    }
  }

  /** The default bounds with the given recovery. */
  public static DivergenceSettings withDefaultBounds(Recovery recovery) {
    return new DivergenceSettings(DEFAULT_PARAMETER_BOUND, DEFAULT_LOSS_BOUND, recovery);
  }

  public boolean restartsFromPush() {
    return recovery == Recovery.RESTART_FROM_PUSH;
  }

  /** What a quarantined learner does. */
  public enum Recovery {
    /** It takes over the model of the next push that it receives whole, and goes on from there. */
    RESTART_FROM_PUSH,
    /** It refuses every push and does nothing more. */
    STAY_OUT
  }
}
