package dev.starling.measure;

import dev.starling.version.Origins;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Ring buffer of the grid rows that are kept open for late learners. Holds at most {@value
 * #MOST_ROWS} rows, fewer if they would exceed 64 MiB (holders × columns × 8 bytes each), and at
 * least {@value #LEAST_ROWS}. Not thread-safe.
 */
final class GridRing {
  static final int MOST_ROWS = 64;
  private static final int LEAST_ROWS = 2;
  private static final long MOST_BYTES = 64L << 20;

  private final Origins origins;
  private GridRow[] rows = {};

  GridRing(Origins origins, int holders) {
    this.origins = origins;
    fit(holders);
  }

  /** Returns the capacity in rows. */
  int depth() {
    return rows.length;
  }

  /**
   * Resizes the ring for that many holders, keeping the latest rows.
   *
   * @return the evicted rows
   */
  List<GridRow> fit(int holders) {
    int depth = depthFor(holders);
    List<GridRow> givenUp = new ArrayList<>();
    if (depth != rows.length) {
      GridRow[] former = rows.clone();
      Arrays.sort(former, Comparator.comparingLong(GridRow::index));
      rows = new GridRow[depth];
      for (GridRow row : former) {
        if (row.index() >= 0) {
          int place = (int) (row.index() % depth);
          if (rows[place] != null) {
            givenUp.add(rows[place]);
          }
          rows[place] = row;
        }
      }
      for (int i = 0; i < depth; i++) {
        rows[i] = rows[i] == null ? new GridRow(origins.learners(), origins.count()) : rows[i];
      }
    }
    return givenUp;
  }

  /** Frees the memory of all holders except {@code staying}. */
  void keepOnly(BitSet staying) {
    for (GridRow row : rows) {
      row.keepOnly(staying);
    }
  }

  /**
   * Returns the row in the ring position of {@code index}, which may be an older or a newer row.
   */
  GridRow place(long index) {
    return rows[(int) (index % rows.length)];
  }

  /** Returns the row with {@code index}, or null if it is not in the ring. */
  GridRow find(long index) {
    GridRow row = index < 0 ? null : place(index);
    return row != null && row.index() == index ? row : null;
  }

  private int depthFor(int holders) {
    long rowBytes = (long) Math.max(1, holders) * origins.count() * Long.BYTES;
    return (int) Math.max(LEAST_ROWS, Math.min(MOST_ROWS, MOST_BYTES / rowBytes));
  }
}
