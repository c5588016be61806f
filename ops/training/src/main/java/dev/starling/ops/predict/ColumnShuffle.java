package dev.starling.ops.predict;

import dev.starling.data.DataSet;
import dev.starling.data.SparseRows;
import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.util.BitSet;

/** Permutes the rows of one column of a data set, and leaves the other columns in place. */
final class ColumnShuffle {
  private ColumnShuffle() {}

  /**
   * Returns a copy in which row i has the features from {@code first} to before {@code end} of row
   * {@code donors[i]}. A missing value stays missing in its new row.
   */
  static DataSet apply(DataSet samples, int first, int end, int[] donors) {
    return samples.isSparse()
        ? ofSparse(samples, first, end, donors)
        : ofDense(samples, first, end, donors);
  }

  /** Returns the heap that the features of a result of {@link #apply} take. */
  static long bytesOfCopy(DataSet samples) {
    return samples.isSparse()
        ? (long) samples.sparseRows().entries() * (Integer.BYTES + Float.BYTES)
        : (long) samples.storedRows().length * Float.BYTES;
  }

  private static DataSet ofDense(DataSet samples, int first, int end, int[] donors) {
    int stride = samples.layout().values();
    int firstValue = samples.layout().valueOf(first);
    int lastValue = samples.layout().valueOf(end - 1);
    float[] stored = samples.storedRows();
    float[] shuffled = stored.clone();
    BitSet imputed = samples.imputed();
    for (int row = 0; row < donors.length; row++) {
      for (int value = firstValue; value <= lastValue; value++) {
        shuffled[row * stride + value] = stored[donors[row] * stride + value];
        imputed.set(row * stride + value, samples.isMissing(donors[row], value));
      }
    }
    return samples.withRows(shuffled, imputed);
  }

  private static DataSet ofSparse(DataSet samples, int first, int end, int[] donors) {
    SparseRows rows = samples.sparseRows();
    int[] starts = new int[donors.length + 1];
    IntBuffer columns = IntBuffer.allocate(rows.entries());
    FloatBuffer values = FloatBuffer.allocate(rows.entries());
    float[] targets = new float[donors.length];
    for (int row = 0; row < donors.length; row++) {
      copy(rows, row, 0, first, columns, values);
      copy(rows, donors[row], first, end, columns, values);
      copy(rows, row, end, rows.width(), columns, values);
      starts[row + 1] = columns.position();
      targets[row] = samples.target(row);
    }
    return new DataSet(
        samples.name(),
        samples.classes(),
        new SparseRows(rows.width(), starts, columns.array(), values.array()),
        targets);
  }

  private static void copy(
      SparseRows rows, int row, int first, int end, IntBuffer columns, FloatBuffer values) {
    for (int entry = rows.start(row); entry < rows.start(row + 1); entry++) {
      if (rows.column(entry) >= first && rows.column(entry) < end) {
        columns.put(rows.column(entry));
        values.put(rows.value(entry));
      }
    }
  }
}
