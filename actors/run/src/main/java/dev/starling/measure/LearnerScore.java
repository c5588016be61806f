package dev.starling.measure;

/**
 * One learner's own model on one part of the data.
 *
 * @param updates that it had made
 * @param loss mean loss
 * @param accuracy share of the samples classified rightly; NaN for regression
 * @param quarantined whether it has diverged, so that the figures are not to be trusted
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
  /** Of a learner that holds a whole model. */
  public LearnerScore(
      int learner, long updates, double loss, double accuracy, boolean quarantined) {
    this(learner, updates, loss, accuracy, quarantined, Double.NaN);
  }
}
