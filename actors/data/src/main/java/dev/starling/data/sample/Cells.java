package dev.starling.data.sample;

import dev.starling.data.DataSet;
import dev.starling.data.SparseRows;
import dev.starling.random.RandomStream;
import java.nio.LongBuffer;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;

/** The features and targets of samples, reduced to codes that are equal for equal cells. */
public interface Cells {
  /** The column of the target. */
  int TARGET = -1;

  /** Receives cells in any order. A column may leave out all cells of one value, such as 0. */
  interface Sink {
    /**
     * @param row counts only the wanted samples, from 0
     */
    void add(int row, int column, long code);

    /** Receives the cells of consecutive rows, as entries of {@code codes}, which it may change. */
    default void add(int firstRow, int column, char[] entries, long[] codes) {
      for (int row = 0; row < entries.length; row++) {
        add(firstRow + row, column, codes[entries[row]]);
      }
    }
  }

  /**
   * Passes on the cells of some samples.
   *
   * @param isWanted tests the index of each sample once, in ascending order
   */
  void forEach(IntPredicate isWanted, Sink sink);

  /**
   * Returns a hash of each wanted sample.
   *
   * @param count the number of wanted samples
   */
  default long[] hashes(IntPredicate isWanted, int count, boolean includesTarget) {
    long[] hashes = new long[count];
    forEach(
        isWanted,
        new Sink() {
          @Override
          public void add(int row, int column, long code) {
            hashes[row] += hash(column, code);
          }

          @Override
          public void add(int firstRow, int column, char[] entries, long[] codes) {
            for (int entry = 0; entry < codes.length; entry++) {
              codes[entry] = hash(column, codes[entry]);
            }
            for (int row = 0; row < entries.length; row++) {
              hashes[firstRow + row] += codes[entries[row]];
            }
          }

          private long hash(int column, long code) {
            return includesTarget || column != TARGET ? hashOfCell(column, code) : 0;
          }
        });
    return hashes;
  }

  /**
   * Returns the hash of one row with its target. Run directories store such hashes, so the function
   * must not change.
   */
  static long hashOf(DataSet set, int row) {
    return hashUnlessZero(TARGET, set.target(row)) + hashOfFeatures(set, row);
  }

  private static long hashOfFeatures(DataSet set, int row) {
    long hash = 0;
    if (set.isSparse()) {
      SparseRows rows = set.sparseRows();
      for (int entry = rows.start(row); entry < rows.start(row + 1); entry++) {
        hash += hashUnlessZero(rows.column(entry), rows.value(entry));
      }
    } else {
      float[] stored = set.storedRows();
      for (int value = 0, width = set.layout().values(); value < width; value++) {
        hash += hashUnlessZero(value, stored[row * width + value]);
      }
    }
    return hash;
  }

  private static long hashUnlessZero(int column, float value) {
    return value == 0 ? 0 : hashOfCell(column, Float.floatToRawIntBits(value));
  }

  private static long hashOfCell(int column, long code) {
    return RandomStream.scramble(RandomStream.scramble(column + 2L) ^ code);
  }

  /** Returns the cells of data sets with one schema, one set after the other. */
  static Cells of(DataSet... sets) {
    return new Cells() {
      @Override
      public void forEach(IntPredicate isWanted, Sink sink) {
        int[] wanted = {0};
        forEachRow(isWanted, (set, row) -> addRow(set, row, wanted[0]++, sink));
      }

      // A call of a sink for each cell would take several times as long.
      @Override
      public long[] hashes(IntPredicate isWanted, int count, boolean includesTarget) {
        LongBuffer hashes = LongBuffer.allocate(count);
        forEachRow(
            isWanted,
            (set, row) -> hashes.put(includesTarget ? hashOf(set, row) : hashOfFeatures(set, row)));
        return hashes.array();
      }

      private void forEachRow(IntPredicate isWanted, ObjIntConsumer<DataSet> action) {
        int sample = 0;
        for (DataSet set : sets) {
          for (int row = 0; row < set.size(); row++) {
            if (isWanted.test(sample++)) {
              action.accept(set, row);
            }
          }
        }
      }
    };
  }

  private static void addRow(DataSet set, int row, int wanted, Sink sink) {
    addUnlessZero(wanted, TARGET, set.target(row), sink);
    if (set.isSparse()) {
      SparseRows rows = set.sparseRows();
      for (int entry = rows.start(row); entry < rows.start(row + 1); entry++) {
        addUnlessZero(wanted, rows.column(entry), rows.value(entry), sink);
      }
    } else {
      int width = set.layout().values();
      for (int value = 0; value < width; value++) {
        addUnlessZero(wanted, value, set.storedRows()[row * width + value], sink);
      }
    }
  }

  private static void addUnlessZero(int row, int column, float value, Sink sink) {
    if (value != 0) {
      sink.add(row, column, Float.floatToRawIntBits(value));
    }
  }
}
