package dev.starling.cluster.lane;

import dev.starling.actor.ControlMessage;

/**
 * A learner at the moment it resumes after a failure or a migration.
 *
 * @param incarnation the learner's new incarnation
 * @param updates the learner's update count, including earlier incarnations
 * @param origin the source of the learner's model
 * @param donor the peer that pushed the model, or {@link #NOBODY}
 * @param accuracy accuracy of that model on the data set used for learning curves, before any step
 *     or mixing; NaN for regression, and if too many learners resumed to evaluate them all
 */
public record ResumedLearner(
    int learner, int incarnation, long updates, ModelOrigin origin, int donor, double accuracy)
    implements ControlMessage {
  /** The donor of a model that no peer pushed. */
  public static final int NOBODY = -1;

  /** Returns a copy with another origin. */
  public ResumedLearner from(ModelOrigin other) {
    return new ResumedLearner(learner, incarnation, updates, other, donor, accuracy);
  }
}
