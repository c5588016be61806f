package dev.starling.learning.settings;

/**
 * Selects the model that is evaluated and saved. Training does not depend on these settings.
 *
 * @param emaDecay decay per update of an exponential moving average of the learner's model, in [0,
 *     1); 0 for no average
 * @param afterMixing whether a synchronous learner's model counts only when a round has just mixed
 *     it
 */
public record EvaluationSettings(double emaDecay, boolean afterMixing) {
  /** Evaluates the model as it is at that moment. */
  public static final EvaluationSettings CURRENT = new EvaluationSettings(0, false);

  public EvaluationSettings {
    if (!(emaDecay >= 0 && emaDecay < 1)) {
      throw new IllegalArgumentException("the EMA decay must be in [0, 1), was " + emaDecay);
    }
  }
}
