package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Helpers that shuffle, sort and slice arrays of row indices. */
final class RowOrder {
  private RowOrder() {}

  /** Returns the rows by ascending target, with ties in random order. */
  static int[] byTarget(DataSet data, RandomStream random) {
    return byTarget(data, random.permutation(data.size()));
  }

  /**
   * Returns {@code rows} stably sorted by target.
   *
   * @throws IllegalArgumentException if the task is custom
   */
  static int[] byTarget(DataSet data, int[] rows) {
    if (data.hasCustomTask()) {
      throw new IllegalArgumentException(
          "data.split needs labels, which a custom task lacks: use iid, quantity:ALPHA, by:KEY, or a list of indices per learner");
    }
    return by(data::target, rows);
  }

  /** Returns the rows by ascending first feature, with ties in their original order. */
  static int[] byFirstFeature(DataSet data) {
    return by(row -> data.feature(row, 0), IntStream.range(0, data.size()).toArray());
  }

  /** Returns {@code rows} stably sorted by {@code value}. */
  private static int[] by(IntToDoubleFunction value, int[] rows) {
    long[] keys = new long[rows.length];
    for (int i = 0; i < keys.length; i++) {
      // Sort one primitive long per row: the value in the high bits, the position in the low bits.
      keys[i] = ((long) ascendingBits((float) value.applyAsDouble(rows[i])) << 32) | i;
    }
    Arrays.sort(keys);
    return Arrays.stream(keys).mapToInt(key -> rows[(int) key]).toArray();
  }

  /** Cuts the rows into slices whose sizes differ by at most one. */
  static int[][] pieces(int[] rows, int count) {
    long size = rows.length;
    return IntStream.range(0, count)
        .mapToObj(
            i -> Arrays.copyOfRange(rows, (int) (size * i / count), (int) (size * (i + 1) / count)))
        .toArray(int[][]::new);
  }

  /** Maps a finite float to a signed integer with the same ordering. */
  private static int ascendingBits(float value) {
    int bits = Float.floatToIntBits(value + 0f);
    return bits ^ ((bits >> 31) & Integer.MAX_VALUE);
  }
}
