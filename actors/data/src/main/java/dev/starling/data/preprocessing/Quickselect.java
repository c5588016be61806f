package dev.starling.data.preprocessing;

import dev.starling.random.RandomStream;

/**
 * Finds an order statistic in linear expected time (Hoare, "Algorithm 65: Find", 1961). Partitions
 * without branches, which would be mispredicted for every other value. Stateless.
 */
final class Quickselect {
  private Quickselect() {}

  /**
   * Returns the value of a zero-based rank among the first {@code count} values, none of which is
   * NaN. Moves it to that index, and the smaller ones before it.
   */
  static double select(double[] values, int count, int rank) {
    int from = 0;
    int to = count;
    for (int round = 0; ; round++) {
      // A scrambled position keeps sorted or periodic values from the worst case.
      double pivot = values[from + Math.floorMod(RandomStream.scramble(round), to - from)];
      int smaller = moveSmallerFirst(values, from, to, pivot);
      if (rank < smaller) {
        to = smaller;
      } else {
        from = moveSmallerFirst(values, smaller, to, Math.nextUp(pivot));
        if (rank < from || pivot == Double.POSITIVE_INFINITY) {
          return pivot + 0.0; // turns −0 into 0
        }
      }
    }
  }

  /** Returns the index after the values below {@code bound}. */
  private static int moveSmallerFirst(double[] values, int from, int to, double bound) {
    int next = from;
    for (int i = from; i < to; i++) {
      double value = values[i];
      values[i] = values[next];
      values[next] = value;
      next += value < bound ? 1 : 0;
    }
    return next;
  }
}
