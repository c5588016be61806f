package dev.starling.measure;

import dev.starling.version.Version;
import java.util.Arrays;

/**
 * Estimates when origins made their recent updates from grid rows: an update that is absent in one
 * row and present in the next was made in the gap between them. The i-th of m updates in a gap is
 * placed at the fraction i/(m+1) of it, its expected position for Poisson updates. The resolution
 * is therefore the row interval, or finer if an origin makes many updates per interval.
 *
 * <p>Gaps without updates take no space. The latest {@value #GAPS} gaps with updates are kept, and
 * so at least that many updates. Memory: {@value #GAPS} × 24 bytes per origin. Not thread-safe.
 */
public final class UpdateHistory {
  private static final int GAPS = 128;
  private static final long UNSEEN = -1;

  private final long[] newest;
  private final long[] seenAt;
  private final int[] gaps;
  private final long[] versions;
  private final long[] from;
  private final long[] until;

  public UpdateHistory(int columns) {
    newest = new long[columns];
    seenAt = new long[columns];
    Arrays.fill(seenAt, UNSEEN);
    gaps = new int[columns];
    versions = new long[columns * GAPS];
    from = new long[columns * GAPS];
    until = new long[columns * GAPS];
  }

  /**
   * Records that the origin in {@code column} was at {@code version} in row {@code index}. Rows
   * must ascend.
   */
  public void note(int column, long index, long version) {
    if (version > newest[column]) {
      int slot = slot(column, gaps[column]);
      versions[slot] = version;
      from[slot] = seenAt[column] == UNSEEN ? index : seenAt[column];
      until[slot] = index;
      gaps[column]++;
      newest[column] = version;
    }
    seenAt[column] = index;
  }

  /**
   * Returns the age, in rows before the latest one recorded, of {@code version} of the origin in
   * {@code column}. The origin must have reached that version. For a version older than the
   * history, the result is a lower bound.
   */
  public double age(int column, long version) {
    int gap = gaps[column] - 1;
    int oldest = Math.max(0, gaps[column] - GAPS);
    if (gap < 0) {
      return 0;
    }
    int first = oldest;
    while (first < gap) {
      int middle = (first + gap) / 2;
      if (versions[slot(column, middle)] >= version) {
        gap = middle;
      } else {
        first = middle + 1;
      }
    }
    int slot = slot(column, gap);
    long before = gap > oldest ? versions[slot(column, gap - 1)] : 0;
    double place = gap == 0 || gap > oldest ? place(before, version, versions[slot]) : 0;
    return seenAt[column] - from[slot] - place * (until[slot] - from[slot]);
  }

  private static double place(long before, long version, long last) {
    long made = Version.behind(before, last);
    long which = Math.min(made, Version.behind(before, version));
    return which / (made + 1.0);
  }

  private static int slot(int column, int gap) {
    return column * GAPS + gap % GAPS;
  }
}
