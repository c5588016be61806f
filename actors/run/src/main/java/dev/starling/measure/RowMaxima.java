package dev.starling.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The maximum staleness over holders, per origin, for rows whose pairs are spread over several
 * nodes. The global maximum is known once every node has reported the row. To fit in a message,
 * rows are subsampled to at most {@value #MOST_ROWS}, or fewer with more than 128 origins; on
 * overflow the stride doubles. The sample depends only on the row index, so all nodes keep the same
 * rows. Immutable by convention: the arrays are not copied.
 *
 * @param stride rows whose index is a multiple of the stride are kept
 * @param rows indices of the kept rows, ascending
 * @param pairs pairs reported, per row
 * @param allPairs total pairs, per row
 * @param maxima one per row and column, in row-major order; {@value #NOBODY} if there is no pair
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RowMaxima(long stride, long[] rows, long[] pairs, long[] allPairs, int[] maxima) {
  static final int NOBODY = -1;
  static final RowMaxima NONE = new RowMaxima(1, new long[0], new long[0], new long[0], new int[0]);

  private static final int MOST_ROWS = 64;
  private static final int LEAST_ROWS = 2;
  private static final int MOST_MAXIMA = MOST_ROWS * 128;

  /**
   * Returns a copy with the row added, if the stride selects it. Takes ownership of {@code fresh}.
   */
  RowMaxima with(long row, long itsPairs, long itsAllPairs, int[] fresh) {
    if (row % stride != 0) {
      return this;
    }
    if (rows.length == 0 || row <= rows[rows.length - 1] || rows.length >= mostRows(fresh.length)) {
      return plus(
          new RowMaxima(
              stride, new long[] {row}, new long[] {itsPairs}, new long[] {itsAllPairs}, fresh));
    }
    // The usual case needs no merge, which would rebuild every row.
    int[] longer = Arrays.copyOf(maxima, maxima.length + fresh.length);
    System.arraycopy(fresh, 0, longer, maxima.length, fresh.length);
    return new RowMaxima(
        stride,
        appended(rows, row),
        appended(pairs, itsPairs),
        appended(allPairs, itsAllPairs),
        longer);
  }

  private static long[] appended(long[] values, long last) {
    long[] longer = Arrays.copyOf(values, values.length + 1);
    longer[values.length] = last;
    return longer;
  }

  /** Merges two reports. */
  RowMaxima plus(RowMaxima other) {
    List<Row> all = new ArrayList<>();
    long wide = Math.max(stride, other.stride);
    int mine = 0;
    int theirs = 0;
    while (mine < rows.length || theirs < other.rows.length) {
      long next = Math.min(rowAt(mine), other.rowAt(theirs));
      Row row = null;
      if (rowAt(mine) == next) {
        row = row(mine++);
      }
      if (other.rowAt(theirs) == next) {
        row = row == null ? other.row(theirs) : row.plus(other.row(theirs));
        theirs++;
      }
      if (next % wide == 0) {
        all.add(row);
      }
    }
    while (!all.isEmpty() && all.size() > mostRows(all.get(0).maxima.length)) {
      wide *= 2;
      long kept = wide;
      all.removeIf(row -> row.index % kept != 0);
    }
    return of(wide, all);
  }

  /** Returns the mean over fully reported rows and their origins; NaN if there are none. */
  double mean() {
    double sum = 0;
    int complete = 0;
    for (int i = 0; i < rows.length; i++) {
      if (pairs[i] == allPairs[i]) {
        sum += mean(row(i).maxima);
        complete++;
      }
    }
    return sum / complete;
  }

  /** Returns the mean over the origins that have a holder. */
  static double mean(int[] maxima) {
    long sum = 0;
    int held = 0;
    for (int max : maxima) {
      if (max != NOBODY) {
        sum += max;
        held++;
      }
    }
    return held == 0 ? Double.NaN : (double) sum / held;
  }

  private long rowAt(int i) {
    return i < rows.length ? rows[i] : Long.MAX_VALUE;
  }

  private Row row(int i) {
    int columns = maxima.length / rows.length;
    int[] its = Arrays.copyOfRange(maxima, i * columns, (i + 1) * columns);
    return new Row(rows[i], pairs[i], allPairs[i], its);
  }

  private static RowMaxima of(long stride, List<Row> all) {
    return new RowMaxima(
        stride,
        all.stream().mapToLong(Row::index).toArray(),
        all.stream().mapToLong(Row::pairs).toArray(),
        all.stream().mapToLong(Row::allPairs).toArray(),
        all.stream().flatMapToInt(row -> Arrays.stream(row.maxima)).toArray());
  }

  private static int mostRows(int columns) {
    return Math.max(LEAST_ROWS, Math.min(MOST_ROWS, MOST_MAXIMA / Math.max(1, columns)));
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Row(long index, long pairs, long allPairs, int[] maxima) {

    /**
     * Merges two reports of a row. Different pair totals mean that the nodes had different
     * membership views, so the row can never be complete.
     */
    Row plus(Row other) {
      int[] worst = maxima.clone();
      for (int i = 0; i < worst.length; i++) {
        worst[i] = Math.max(worst[i], other.maxima[i]);
      }
      long all = allPairs == other.allPairs ? allPairs : Long.MAX_VALUE;
      return new Row(index, pairs + other.pairs, all, worst);
    }
  }
}
