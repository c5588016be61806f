package dev.starling.measure;

/**
 * One point of a learner's validation curve.
 *
 * @param updates mean updates per learner in the model; 0 for the initial model
 * @param loss mean validation loss, with the sample and class weights of the training loss. If
 *     {@code run.monitor} names another score, its {@link dev.starling.model.Criterion#cost cost}.
 */
public record ValidationPoint(long updates, double loss) {

  /** Stands for no validation; any finite loss is lower. */
  public static final ValidationPoint NONE = new ValidationPoint(0, Double.POSITIVE_INFINITY);

  public boolean isPresent() {
    return Double.isFinite(loss);
  }
}
