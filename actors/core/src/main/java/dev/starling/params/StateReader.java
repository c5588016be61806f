package dev.starling.params;

/**
 * Reads the values written by a {@link StateWriter}, in the same order. Each method throws an
 * {@link IllegalArgumentException} at the end of the data.
 */
public interface StateReader {
  /** Returns whether any value is left to read. */
  boolean hasRemaining();

  int getInt();

  long getLong();

  double getDouble();

  /** Fills {@code vector}, which must be as long as the one that was written. */
  void getParameters(ParameterVector vector);
}
