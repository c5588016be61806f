package dev.starling.model;

/**
 * The loss and accuracy of one θ on one data set.
 *
 * @param loss mean loss: cross-entropy in nats, half the squared error, or that of a custom task;
 *     NaN or infinite if θ has diverged
 * @param accuracy fraction of correctly classified samples, in [0, 1]; NaN for regression
 * @param samples number of samples evaluated
 */
public record Evaluation(double loss, double accuracy, int samples) {
  /** Returns whether the model has predicted NaN or an infinity, as even a finite θ can. */
  public boolean hasDiverged() {
    return samples > 0 && !Double.isFinite(loss);
  }
}
