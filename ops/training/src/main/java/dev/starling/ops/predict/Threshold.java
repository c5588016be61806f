package dev.starling.ops.predict;

import java.util.List;

/**
 * The decision threshold of a binary classifier.
 *
 * @param label the index of the class that is predicted if its probability is at least {@code
 *     probability}
 */
public record Threshold(int label, double probability) {

  /**
   * Parses {@code P}, which refers to the second class, or {@code CLASS=P}.
   *
   * @throws IllegalArgumentException if the text is invalid, or there are not exactly two classes
   */
  public static Threshold parse(String text, List<String> classes) {
    if (classes.size() != 2) {
      throw new IllegalArgumentException(
          "--threshold needs a model with two classes, but this one "
              + (classes.isEmpty() ? "predicts a number" : "has " + classes.size()));
    }
    int equals = text.lastIndexOf('=');
    int label = equals < 0 ? 1 : classes.indexOf(text.substring(0, equals));
    if (label < 0) {
      throw new IllegalArgumentException(
          "--threshold %s: the model's classes are '%s' and '%s'"
              .formatted(text, classes.get(0), classes.get(1)));
    }
    String number = text.substring(equals + 1);
    double probability =
        number.matches("\\d*\\.?\\d+([eE]-?\\d+)?") ? Double.parseDouble(number) : -1;
    if (probability < 0 || probability > 1) {
      throw new IllegalArgumentException(
          "--threshold must be a probability from 0 to 1, such as 0.3, was '" + number + "'");
    }
    return new Threshold(label, probability);
  }

  /** Returns the predicted class for the probability of {@link #label}; −1 if that is NaN. */
  int decide(float ofLabel) {
    if (Float.isNaN(ofLabel)) {
      return -1;
    }
    return ofLabel >= (float) probability ? label : 1 - label;
  }
}
