package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/** Helpers that shuffle, sort and slice arrays of row indices. */
final class RowOrder {
  private RowOrder() {}

  static int[] shuffled(int size, RandomStream random) {
    int[] rows = new int[size];
    Arrays.setAll(rows, i -> i);
    random.shuffle(rows);
    return rows;
  }

  /** Returns the rows by ascending target, with ties in random order. */
  static int[] byTarget(DataSet data, RandomStream random) {
    return by(data::target, shuffled(data.size(), random));
  }

  /** Returns the rows by ascending first feature, with ties in their original order. */
  static int[] byFirstFeature(DataSet data) {
    int[] rows = new int[data.size()];
    Arrays.setAll(rows, i -> i);
    return by(row -> data.feature(row, 0), rows);
  }

  /** Returns {@code rows} stably sorted by {@code value}. */
  private static int[] by(RowValue value, int[] rows) {
    long[] keys = new long[rows.length];
    for (int i = 0; i < keys.length; i++) {
      // Sort one primitive long per row: the value in the high bits, the position in the low bits.
      keys[i] = ((long) ascendingBits(value.of(rows[i])) << 32) | i;
    }
    Arrays.sort(keys);
    int[] sorted = new int[keys.length];
    for (int i = 0; i < sorted.length; i++) {
      sorted[i] = rows[(int) keys[i]];
    }
    return sorted;
  }

  /** Returns slice {@code index} of {@code pieces} slices whose sizes differ by at most one. */
  static int[] piece(int[] rows, int index, int pieces) {
    int from = (int) ((long) rows.length * index / pieces);
    int to = (int) ((long) rows.length * (index + 1) / pieces);
    return Arrays.copyOfRange(rows, from, to);
  }

  static int[] joined(int[] first, int[] second) {
    int[] joined = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, joined, first.length, second.length);
    return joined;
  }

  /** Maps a finite float to a signed integer with the same ordering. */
  private static int ascendingBits(float value) {
    int bits = Float.floatToIntBits(value + 0f);
    return bits ^ ((bits >> 31) & Integer.MAX_VALUE);
  }

  /** The sort key of a row. */
  private interface RowValue {
    float of(int row);
  }
}
