package dev.starling.sim;

import dev.starling.learning.LearnerState;
import dev.starling.measure.LearnerScore;
import dev.starling.model.Evaluation;

/**
 * One learner as the clocks stopped. Learners that were away then have no result. Immutable.
 *
 * @param learner its id
 * @param updates in its last incarnation
 * @param state in which the end found it
 * @param validation of its own θ; NaN of one that waited for a model
 * @param test the same on the test part
 * @param fingerprint of its θ: see {@link dev.starling.baseline.Fingerprint}
 * @param passDelay updates between a pass and its gradient, in the mean; NaN of a whole model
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
    return state == LearnerState.QUARANTINED;
  }

  /** Whether its θ is a model that counts. */
  boolean isScored() {
    return !hasDiverged() && state != LearnerState.AWAITING_MODEL;
  }

  /** Returns one of this learner's evaluations in the form that both hosts report. */
  LearnerScore score(Evaluation evaluation) {
    return new LearnerScore(
        learner, updates, evaluation.loss(), evaluation.accuracy(), hasDiverged(), passDelay);
  }
}
