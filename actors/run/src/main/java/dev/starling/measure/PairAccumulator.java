package dev.starling.measure;

import dev.starling.version.Origins;
import dev.starling.version.Version;
import java.util.BitSet;

/**
 * Accumulates each pair's mean staleness over grid rows. Enabled for at most {@value #MOST_PAIRS}
 * pairs, at 12 bytes each. With more than {@value #EVERY_ROW} pairs, rows are subsampled so that
 * the cost per second stays at about that of so many pairs. Not thread-safe.
 */
final class PairAccumulator {
  static final int MOST_PAIRS = 1 << 21;
  private static final int EVERY_ROW = 1 << 16;

  private final Origins origins;
  private final int columns;
  private final int stride;
  private final long[] sums;
  private final int[] rows;
  private long offered;

  PairAccumulator(Origins origins) {
    this.origins = origins;
    columns = origins.count();
    int pairs = LinkLog.keeps(origins) ? origins.learners() * columns : 0;
    stride = Math.max(1, pairs / EVERY_ROW);
    sums = new long[pairs];
    rows = new int[pairs];
  }

  /** Adds the pairs of a row between live origins and {@code holders}. */
  void add(GridRow row, BitSet live, BitSet holders) {
    if (sums.length == 0 || offered++ % stride > 0) {
      return;
    }
    for (int j = holders.nextSetBit(0); j >= 0; j = holders.nextSetBit(j + 1)) {
      long[] known = row.known(j);
      for (int column = 0; column < columns; column++) {
        int origin = origins.learnerAt(column);
        if (origin != j && live.get(origin)) {
          int pair = j * columns + column;
          long newest = row.newest(column);
          sums[pair] += row.updatesAmong(Version.behind(known[column], newest), newest);
          rows[pair]++;
        }
      }
    }
  }

  /** Returns the staleness summed over the sampled rows that contain the pair; 0 if disabled. */
  long sum(int holder, int column) {
    return sums.length == 0 ? 0 : sums[holder * columns + column];
  }

  /**
   * Returns how many staleness samples {@link #sum} holds for this pair; 0 if pairs are not kept.
   */
  int rows(int holder, int column) {
    return rows.length == 0 ? 0 : rows[holder * columns + column];
  }
}
