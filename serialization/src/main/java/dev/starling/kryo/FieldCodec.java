package dev.starling.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;

/**
 * Encodes and decodes one type of record component. Stateless, so threads can share an instance.
 */
abstract class FieldCodec {
  private final int minBytes;

  /**
   * @param minBytes minimum encoded size of a value, at least 1; bounds the length of a list
   */
  FieldCodec(int minBytes) {
    this.minBytes = minBytes;
  }

  final int minBytes() {
    return minBytes;
  }

  /** Writes {@code value}, which is not null. */
  abstract void write(Kryo kryo, Output output, Object value);

  /**
   * Reads a value written by {@link #write}, or throws. Never allocates more than the input can
   * fill.
   */
  abstract Object read(Kryo kryo, Input input);

  /**
   * Returns the type that must be registered, or implemented by a registered type; null if there is
   * none.
   */
  Class<?> messageType() {
    return null;
  }

  /**
   * Reads an element count and rejects it if the remaining bytes cannot hold that many.
   *
   * @param elementBytes minimum encoded size of an element, at least 1
   */
  static int readLength(Input input, int elementBytes) {
    int length = input.readVarInt(true);
    int remainingBytes = input.limit() - input.position();
    if (length < 0 || (long) length * elementBytes > remainingBytes) {
      throw new MalformedMessageException(
          "a length of "
              + length
              + " at "
              + elementBytes
              + " bytes or more each, with "
              + remainingBytes
              + " bytes left");
    }
    return length;
  }
}
