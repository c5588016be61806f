package dev.starling.data;

/**
 * How a number is brought to the size at which models train: {@code (x − mean) / deviation}.
 *
 * @param mean in the unit of the data
 * @param deviation in the unit of the data, at least 0; at 0 the number was the same in every
 *     training row, tells nothing, and becomes 0 whatever it is
 */
public record Scale(double mean, double deviation) {
  /** Leaves numbers as they are. */
  public static final Scale NONE = new Scale(0, 1);

  public Scale {
    if (!Double.isFinite(mean) || !(deviation >= 0 && deviation < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException(
          "a scale needs a finite mean and a finite deviation of at least 0, was asked for "
              + mean
              + " and "
              + deviation);
    }
  }

  /** {@code value} as a model sees it. */
  public float apply(double value) {
    return deviation == 0 ? 0 : (float) ((value - mean) / deviation);
  }

  /** What a model gives out, in the unit of the data. */
  public double undo(double scaled) {
    return mean + scaled * deviation;
  }
}
