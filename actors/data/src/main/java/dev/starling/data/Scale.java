package dev.starling.data;

/**
 * The standardization of one feature or target: {@code (x − mean) / deviation}, where x is the
 * value, or the result of {@code asinh} if there is one.
 *
 * @param mean in the unit of x
 * @param deviation in the unit of x, at least 0; 0 marks a value that was constant in the training
 *     set, carries no information, and is always scaled to 0
 * @param asinh the transform that precedes the standardization; null for none
 */
public record Scale(double mean, double deviation, AsinhTransform asinh) {
  /** The identity transform. */
  public static final Scale NONE = new Scale(0, 1);

  public Scale {
    if (!Double.isFinite(mean) || !(deviation >= 0 && deviation < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException(
          "a scale needs a finite mean and a finite deviation of at least 0, got %s and %s"
              .formatted(mean, deviation));
    }
  }

  /** Creates a linear scale. */
  public Scale(double mean, double deviation) {
    this(mean, deviation, null);
  }

  public boolean isLinear() {
    return asinh == null;
  }

  /** Returns the scaled value that the model sees. */
  public float apply(double value) {
    double x = asinh == null ? value : asinh.apply(value);
    return deviation == 0 ? 0 : (float) ((x - mean) / deviation);
  }

  /** Converts a scaled value back to the unit of the data. */
  public double undo(double scaled) {
    double x = mean + scaled * deviation;
    return asinh == null ? x : asinh.undo(x);
  }
}
