package dev.starling.check;

/**
 * Preconditions, and range checks for values that are not configuration keys, or are only a part of
 * one. A call may allocate, so a learner's steps and frames test with a plain {@code if}.
 */
public final class Check {
  private Check() {}

  /**
   * Throws an {@link IllegalArgumentException} with the formatted text unless the condition holds.
   */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  public static void argument(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new IllegalArgumentException(format.formatted(values));
    }
  }

  public static void text(String key, String value) {
    if (value == null || value.isBlank()) {
      throw new IllegalArgumentException(key + " must not be empty");
    }
  }

  public static void atLeast(String key, double value, double least) {
    if (!(value >= least) || Double.isInfinite(value)) {
      throw new IllegalArgumentException(
          key + " must be at least " + plain(least) + ", was " + plain(value));
    }
  }

  public static void above(String key, double value, double bound) {
    if (!(value > bound) || Double.isInfinite(value)) {
      throw new IllegalArgumentException(
          key + " must be above " + plain(bound) + ", was " + plain(value));
    }
  }

  public static void within(String key, double value, double least, double most) {
    if (!(value >= least && value <= most)) {
      throw new IllegalArgumentException(
          key + " must lie in [" + plain(least) + ", " + plain(most) + "], was " + plain(value));
    }
  }

  /** Requires a value in (0, 1]. */
  public static void fraction(String key, double value) {
    if (!(value > 0 && value <= 1)) {
      throw new IllegalArgumentException(key + " must lie in (0, 1], was " + plain(value));
    }
  }

  private static String plain(double value) {
    return value == Math.rint(value) && Math.abs(value) < 1e15
        ? Long.toString((long) value)
        : Double.toString(value);
  }
}
