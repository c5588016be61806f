package dev.starling.params;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

/**
 * A borrowed slice of float32 values, such as a frame's payload or part of a vector. The memory's
 * owner determines how long the view is valid (for a frame, during the fragment callback). A
 * flyweight, repositioned with {@code wrap}. Used by one thread at a time.
 */
public final class ParameterView {
  private final FloatCursor cursor = new FloatCursor();
  private long address;
  private int length;

  /**
   * Wraps {@code length} values that start {@code byteOffset} bytes into {@code buffer}, which must
   * be off-heap.
   */
  public ParameterView wrap(DirectBuffer buffer, int byteOffset, int length) {
    if (buffer.byteArray() != null) {
      throw new IllegalArgumentException("parameters are borrowed from off-heap memory only");
    }
    buffer.boundsCheck(byteOffset, Math.multiplyExact(length, Float.BYTES));
    this.address = buffer.addressOffset() + byteOffset;
    this.length = length;
    return this;
  }

  /** Wraps {@code length} values of {@code vector}, starting at {@code offset}. */
  public ParameterView wrap(ParameterVector vector, int offset, int length) {
    ParameterVector.requireRange(offset, length, vector.length());
    this.address = vector.address() + (long) offset * Float.BYTES;
    this.length = length;
    return this;
  }

  /** Wraps {@code length} values of another view, starting at {@code offset}. */
  public ParameterView wrap(ParameterView view, int offset, int length) {
    ParameterVector.requireRange(offset, length, view.length);
    this.address = view.address + (long) offset * Float.BYTES;
    this.length = length;
    return this;
  }

  /** Returns the native address of the first value. */
  public long address() {
    return address;
  }

  /** Returns the number of float32 values. */
  public int length() {
    return length;
  }

  public float get(int index) {
    ParameterVector.requireRange(index, 1, length);
    return UnsafeApi.getFloat(address + (long) index * Float.BYTES);
  }

  FloatCursor cursor() {
    return cursorAt(0);
  }

  FloatCursor cursorAt(int index) {
    return cursor.at(address + (long) index * Float.BYTES);
  }
}
