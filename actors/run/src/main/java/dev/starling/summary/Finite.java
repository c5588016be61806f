package dev.starling.summary;

/** Maps NaN and infinities to null, because JSON cannot represent them. */
public final class Finite {
  private Finite() {}

  /** Returns {@code value}, or null if it is null, infinite or NaN. */
  public static Double orNull(Double value) {
    return value == null || !Double.isFinite(value) ? null : value;
  }
}
