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

  /** Null if the values are not those of a vector. */
  private ParameterVector vector;

  private int offsetInVector;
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
    this.vector = null;
    this.address = buffer.addressOffset() + byteOffset;
    this.length = length;
    return this;
  }

  /** Wraps {@code length} values of {@code vector}, starting at {@code offset}. */
  public ParameterView wrap(ParameterVector vector, int offset, int length) {
    this.address = vector.rawAddress(offset, length);
    this.vector = vector;
    this.offsetInVector = offset;
    this.length = length;
    return this;
  }

  /** Wraps {@code length} values of another view, starting at {@code offset}. */
  public ParameterView wrap(ParameterView view, int offset, int length) {
    ParameterVector.requireRange(offset, length, view.length);
    this.vector = view.vector;
    this.offsetInVector = view.offsetInVector + offset;
    this.address = view.address + (long) offset * Float.BYTES;
    this.length = length;
    return this;
  }

  /** Returns the native address of the first value. Values on a {@link Device} are fetched. */
  public long address() {
    return addressOf(0, length);
  }

  /** Like {@link #address()}, for a codec that fills the view. */
  long addressToWrite() {
    return device() == null ? address : vector.addressOf(offsetInVector, length);
  }

  /** Returns false for what the JVM has written, such as a decoded frame. */
  boolean isCurrentOnDevice() {
    return vector != null && vector.isCurrentOnDevice(offsetInVector, length);
  }

  /** Returns the number of float32 values. */
  public int length() {
    return length;
  }

  public float get(int index) {
    ParameterVector.requireRange(index, 1, length);
    return UnsafeApi.getFloat(addressOf(index, 1));
  }

  FloatCursor cursor() {
    return cursorAt(0, length);
  }

  FloatCursor cursorAt(int index, int count) {
    return cursor.at(addressOf(index, count));
  }

  /** Returns the view's one pointer, for the caller to position. */
  FloatCursor reusedCursor() {
    return cursor;
  }

  /** Returns null if the values are only in the JVM. */
  Device device() {
    return vector == null ? null : vector.device();
  }

  long addressOn(Device device, int index, int count) {
    return vector.addressOn(device, offsetInVector + index, count, false);
  }

  private long addressOf(int index, int count) {
    return device() == null
        ? address + (long) index * Float.BYTES
        : vector.addressToRead(offsetInVector + index, count);
  }
}
