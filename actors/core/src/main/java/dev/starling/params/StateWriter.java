package dev.starling.params;

/**
 * A sequential sink for a learner's state, such as a file, a buffer or a message. The
 * implementation chooses the byte order and any checksums.
 */
public interface StateWriter {
  void putInt(int value);

  void putLong(long value);

  void putDouble(double value);

  /** Writes all values of {@code vector} bit for bit, without its length. */
  void putParameters(ParameterVector vector);
}
