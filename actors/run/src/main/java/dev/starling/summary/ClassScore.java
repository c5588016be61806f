package dev.starling.summary;

/**
 * Recall and precision of one model for one class.
 *
 * @param name the class label in the data, or its index
 * @param samples support: evaluated samples of this class; may be 0
 * @param recall 0 to 1; null without samples
 * @param precision 0 to 1; null if the class was never predicted
 */
public record ClassScore(String name, int samples, Double recall, Double precision) {
  public ClassScore {
    recall = Finite.orNull(recall);
    precision = Finite.orNull(precision);
  }
}
