package dev.starling.data;

import java.util.Arrays;

/**
 * A float32 matrix in compressed sparse row (CSR) format, 8 bytes per stored entry. The entries of
 * row r are those from {@code start(r)} to before {@code start(r + 1)}, in ascending column order.
 * Immutable.
 *
 * <p>Takes ownership of the arrays, which are SciPy's {@code indptr}, {@code indices} and {@code
 * data}.
 *
 * @param width number of columns
 */
public record SparseRows(int width, int[] starts, int[] columns, float[] values) {
  public SparseRows {
    if (starts[0] != 0
        || starts[starts.length - 1] != columns.length
        || columns.length != values.length) {
      throw new IllegalArgumentException(
          "the rows span the entries %d to %d, but there are %d columns and %d values"
              .formatted(starts[0], starts[starts.length - 1], columns.length, values.length));
    }
  }

  public int rows() {
    return starts.length - 1;
  }

  public int entries() {
    return values.length;
  }

  /**
   * Returns the first entry of {@code row}, or {@link #entries} if {@code row} is {@link #rows}.
   */
  public int start(int row) {
    return starts[row];
  }

  public int column(int entry) {
    return columns[entry];
  }

  public float value(int entry) {
    return values[entry];
  }

  /** Returns one element of the matrix, by binary search in its row. */
  public float get(int row, int column) {
    int entry = Arrays.binarySearch(columns, starts[row], starts[row + 1], column);
    return entry < 0 ? 0 : values[entry];
  }

  /** Maps the value of an entry. */
  public interface EntryMap {
    float apply(int column, float value);
  }

  /** Returns a matrix with the same stored entries, whose values went through {@code map}. */
  public SparseRows mapped(EntryMap map) {
    float[] mapped = new float[values.length];
    for (int entry = 0; entry < mapped.length; entry++) {
      mapped[entry] = map.apply(columns[entry], values[entry]);
    }
    return new SparseRows(width, starts, columns, mapped);
  }

  /** Returns a copy of {@code rows}, in the given order. */
  SparseRows subset(int[] rows) {
    int[] newStarts = new int[rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      newStarts[i + 1] = Math.addExact(newStarts[i], starts[rows[i] + 1] - starts[rows[i]]);
    }
    int[] newColumns = new int[newStarts[rows.length]];
    float[] newValues = new float[newColumns.length];
    for (int i = 0; i < rows.length; i++) {
      int count = newStarts[i + 1] - newStarts[i];
      System.arraycopy(columns, starts[rows[i]], newColumns, newStarts[i], count);
      System.arraycopy(values, starts[rows[i]], newValues, newStarts[i], count);
    }
    return new SparseRows(width, newStarts, newColumns, newValues);
  }

  /** Returns {@code hash} extended by the position and value of every entry, with {@link Fnv}. */
  public long hashed(long hash) {
    long extended = hash;
    for (int start : starts) {
      extended = Fnv.add(extended, start);
    }
    for (int entry = 0; entry < values.length; entry++) {
      extended = Fnv.add(Fnv.add(extended, columns[entry]), Float.floatToRawIntBits(values[entry]));
    }
    return extended;
  }
}
