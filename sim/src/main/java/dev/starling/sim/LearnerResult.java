package dev.starling.sim;

import dev.starling.learning.LearnerState;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.Evaluation;

/**
 * The final state of a learner that was present when the clocks stopped.
 *
 * @param updates updates in its last incarnation
 * @param state its state before the stop
 * @param validation score on the validation set; NaN if it was waiting for a model
 * @param test score on the test set; NaN likewise
 * @param fingerprint the {@link dev.starling.baseline.Fingerprint} of its parameters
 * @param passDelay mean updates between a micro-batch's forward pass and its gradient; NaN without
 *     stages
 */
public record LearnerResult(
    int learner,
    long updates,
    LearnerState state,
    Evaluation validation,
    Evaluation test,
    long fingerprint,
    double passDelay) {
  boolean hasDiverged() {
    return state == LearnerState.QUARANTINED || validation.hasDiverged() || test.hasDiverged();
  }

  /** Returns whether the learner has a usable model. */
  boolean isScored() {
    return !hasDiverged() && state != LearnerState.AWAITING_MODEL;
  }

  /** Returns one of this learner's evaluations in the form that both hosts report. */
  LearnerScore score(Evaluation evaluation, ValidationPoint best) {
    return new LearnerScore(learner, updates, evaluation, hasDiverged(), passDelay, best);
  }
}
