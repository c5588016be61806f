package dev.starling.measure;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The maximum staleness over holders, per origin, for rows whose pairs are spread over several
 * nodes. The global maximum is known once every node has reported the row. To fit in a message,
 * rows are subsampled to at most {@value #MOST_ROWS}, or fewer with more than 128 origins; on
 * overflow the stride doubles. The sample depends only on the row index, so all nodes keep the same
 * rows. Immutable.
 *
 * @param stride rows whose index is a multiple of the stride are kept
 * @param rows the kept rows, by ascending index
 */
public record RowMaxima(long stride, List<Row> rows) {
  static final int NOBODY = -1;
  static final RowMaxima NONE = new RowMaxima(1, List.of());

  private static final int MOST_ROWS = 64;
  private static final int LEAST_ROWS = 2;
  private static final int MOST_MAXIMA = MOST_ROWS * 128;

  /** Returns a copy with the row added, if the stride selects it. */
  RowMaxima with(Row row) {
    return row.index % stride == 0 ? plus(new RowMaxima(stride, List.of(row))) : this;
  }

  /** Merges two reports. */
  RowMaxima plus(RowMaxima other) {
    SortedMap<Long, Row> all = new TreeMap<>();
    rows.forEach(row -> all.put(row.index, row));
    other.rows.forEach(row -> all.merge(row.index, row, Row::plus));
    return new RowMaxima(Math.max(stride, other.stride), List.copyOf(all.values())).subsampled();
  }

  private RowMaxima subsampled() {
    List<Row> kept = rows.stream().filter(row -> row.index % stride == 0).toList();
    return kept.isEmpty() || kept.size() <= mostRows(kept.get(0).maxima.length)
        ? new RowMaxima(stride, kept)
        : new RowMaxima(2 * stride, kept).subsampled();
  }

  /** Returns the mean over fully reported rows and their origins; NaN if there are none. */
  double mean() {
    double sum = 0;
    int complete = 0;
    for (Row row : rows) {
      if (row.pairs == row.allPairs) {
        sum += mean(row.maxima);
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

  private static int mostRows(int columns) {
    return Math.max(LEAST_ROWS, Math.min(MOST_ROWS, MOST_MAXIMA / Math.max(1, columns)));
  }

  /**
   * One row. Immutable by convention: the array is not copied.
   *
   * @param pairs pairs reported
   * @param allPairs total pairs
   * @param maxima by column; {@value RowMaxima#NOBODY} if there is no pair
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Row(long index, long pairs, long allPairs, int[] maxima) {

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
