package dev.starling.params;

import org.agrona.UnsafeApi;

/**
 * A row-major matrix view of part of a {@link ParameterVector}, such as a layer's weights in θ or
 * the rows of a mini-batch. Like {@link ParameterView}, it is a flyweight: it owns no memory and is
 * repositioned with {@code wrap}. Valid until the vector is closed. Used by one thread at a time.
 */
public final class MatrixView {
  private final FloatCursor cursor = new FloatCursor();
  private long address;
  private int rows;
  private int columns;

  /** Wraps {@code rows × columns} values of {@code vector}, starting at {@code offset}. */
  public MatrixView wrap(ParameterVector vector, int offset, int rows, int columns) {
    if (rows < 1 || columns < 1) {
      throw new IllegalArgumentException(
          "a matrix needs at least one row and one column, was " + rows + "×" + columns);
    }
    ParameterVector.requireRange(offset, Math.multiplyExact(rows, columns), vector.length());
    this.address = vector.address() + (long) offset * Float.BYTES;
    this.rows = rows;
    this.columns = columns;
    return this;
  }

  public int rows() {
    return rows;
  }

  public int columns() {
    return columns;
  }

  /** Returns the shape, such as {@code 784×100}. */
  @Override
  public String toString() {
    return rows + "×" + columns;
  }

  boolean is(int otherRows, int otherColumns) {
    return rows == otherRows && columns == otherColumns;
  }

  /** Returns the value at a row-major {@code index}. */
  float get(int index) {
    ParameterVector.requireRange(index, 1, rows * columns);
    return UnsafeApi.getFloat(address + (long) index * Float.BYTES);
  }

  void set(int index, float value) {
    ParameterVector.requireRange(index, 1, rows * columns);
    UnsafeApi.putFloat(address + (long) index * Float.BYTES, value);
  }

  void clear() {
    UnsafeApi.setMemory(address, (long) rows * columns * Float.BYTES, (byte) 0);
  }

  /** Returns a BLAS pointer to a value, valid until the next call. */
  FloatCursor cursorAt(int row, int column) {
    return cursor.at(address + ((long) row * columns + column) * Float.BYTES);
  }

  FloatCursor cursor() {
    return cursor.at(address);
  }
}
