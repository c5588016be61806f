package dev.starling.params;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A growing buffer of 32-bit words in the JVM, for messages of any length. Frames carry it as a
 * {@link ParameterVector}, although the words need not be floats. Used by one thread.
 */
public final class WordBuffer {
  /** The longest message: 1 GiB. */
  public static final int MAX_WORDS = 1 << 28;

  private ByteBuffer memory = ByteBuffer.allocateDirect(Integer.BYTES);
  private ParameterVector vector = ParameterVector.over(memory);

  /**
   * Returns a vector of at least that many words, which keeps the content. It is valid until a call
   * asks for more.
   */
  public ParameterVector vector(int words) {
    if (words > vector.length()) {
      int room = Math.max(words, Math.min(MAX_WORDS, vector.length() + vector.length() / 2));
      memory = ByteBuffer.allocateDirect(room * Integer.BYTES).put(memory.rewind()).rewind();
      vector = ParameterVector.over(memory);
    }
    return vector;
  }

  /** Returns a little-endian view of the first words. */
  public ByteBuffer bytes(int words) {
    vector(words);
    return memory.slice(0, words * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
  }
}
