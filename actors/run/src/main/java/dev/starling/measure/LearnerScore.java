package dev.starling.measure;

/**
 * The evaluation of one learner's model on the validation or test set.
 *
 * @param updates updates made before the evaluation
 * @param loss mean loss
 * @param accuracy share of the samples classified correctly; NaN for regression
 * @param quarantined whether the learner has diverged, which makes the scores meaningless
 * @param passDelay by how many updates its parameters had moved on when a gradient came, in the
 *     mean; NaN where it holds a whole model
 */
public record LearnerScore(
    int learner,
    long updates,
    double loss,
    double accuracy,
    boolean quarantined,
    double passDelay) {
  /** Creates the score of a learner that holds a whole model. */
  public LearnerScore(
      int learner, long updates, double loss, double accuracy, boolean quarantined) {
    this(learner, updates, loss, accuracy, quarantined, Double.NaN);
  }
}
