package dev.starling.data;

/**
 * The standardization of one feature or target: {@code (x − mean) / deviation}.
 *
 * @param mean in the unit of the data
 * @param deviation in the unit of the data, at least 0; 0 marks a value that was constant in the
 *     training set, carries no information, and is always scaled to 0
 */
public record Scale(double mean, double deviation) {
  /** The identity transform. */
  public static final Scale NONE = new Scale(0, 1);

  public Scale {
    if (!Double.isFinite(mean) || !(deviation >= 0 && deviation < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException(
          "a scale needs a finite mean and a finite deviation of at least 0, got "
              + mean
              + " and "
              + deviation);
    }
  }

  /** Returns the scaled value that the model sees. */
  public float apply(double value) {
    return deviation == 0 ? 0 : (float) ((value - mean) / deviation);
  }

  /** Converts a model output back to the unit of the data. */
  public double undo(double scaled) {
    return mean + scaled * deviation;
  }
}
