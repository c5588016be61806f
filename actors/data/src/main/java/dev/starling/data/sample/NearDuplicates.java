package dev.starling.data.sample;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Detects tables whose rows come in tight clusters, such as repeated measurements of persons. Such
 * a table holds fewer independent samples than rows.
 *
 * <p>Sort a row's Euclidean distances to the other rows, over the continuous columns. The row has j
 * near duplicates if distance j + 1 is more than {@value #GAP} times distance j. Among independent
 * samples in D dimensions that has a probability of {@value #GAP}^(−jD), so at least {@value
 * #MIN_COLUMNS} continuous columns are required. The rule is this project's own. Stateless.
 */
public final class NearDuplicates {
  private static final int GAP = 3;
  private static final int MIN_COLUMNS = 4;
  private static final int MAX_COLUMNS = 32;
  private static final int MIN_ROWS = 50;
  private static final int MAX_ROWS = 20_000;
  private static final int PROBES = 63;

  /**
   * Larger clusters, and fewer than {@link #MIN_CLUSTERS}, are structure rather than repetition.
   */
  private static final int MAX_CLUSTER_ROWS = 100;

  private static final int MIN_CLUSTERS = 12;

  /** A column with fewer distinct values makes equal rows by chance. */
  private static final int MIN_DISTINCT = 16;

  private NearDuplicates() {}

  /**
   * Returns the median number of rows in a row's cluster; 1 if most rows have no near duplicate.
   */
  public static int clusterRows(DataSet rows, DataSchema schema) {
    if (rows.isSparse() || rows.size() < MIN_ROWS || rows.size() > MAX_ROWS) {
      return 1;
    }
    int[] features = continuousFeatures(rows, schema);
    if (features.length < MIN_COLUMNS) {
      return 1;
    }
    float[][] columns = new float[features.length][rows.size()];
    for (int column = 0; column < features.length; column++) {
      for (int row = 0; row < rows.size(); row++) {
        columns[column][row] = rows.feature(row, features[column]);
      }
    }
    return IntStream.range(0, PROBES)
        .map(probe -> clusterRowsOf(columns, probe * rows.size() / PROBES))
        .sorted()
        .toArray()[PROBES / 2];
  }

  private static int[] continuousFeatures(DataSet rows, DataSchema schema) {
    int[] firsts = schema.firstFeatures();
    return Arrays.stream(schema.numericColumns())
        .filter(column -> !schema.columns().get(column).isTime())
        .map(column -> firsts[column])
        .filter(feature -> isContinuous(rows, feature))
        .limit(MAX_COLUMNS)
        .toArray();
  }

  private static boolean isContinuous(DataSet rows, int feature) {
    long distinct =
        IntStream.range(0, rows.size())
            .mapToDouble(row -> rows.feature(row, feature))
            .distinct()
            .limit(MIN_DISTINCT)
            .count();
    return distinct == MIN_DISTINCT;
  }

  private static int clusterRowsOf(float[][] columns, int row) {
    double[] squares = new double[columns[0].length];
    for (float[] column : columns) {
      addSquares(squares, column, column[row]);
    }
    // The first is the distance of the row to itself.
    double[] nearest =
        smallest(
            squares.length,
            other -> squares[other],
            Math.min(MAX_CLUSTER_ROWS, squares.length / MIN_CLUSTERS) + 1);
    for (int size = nearest.length - 1; size > 1; size--) {
      if (nearest[size] > GAP * GAP * nearest[size - 1]) {
        return size;
      }
    }
    return 1;
  }

  private static void addSquares(double[] squares, float[] column, float own) {
    for (int other = 0; other < squares.length; other++) {
      double difference = own - column[other];
      squares[other] += difference * difference;
    }
  }

  /** Returns the {@code count} smallest values in ascending order, without sorting the others. */
  static double[] smallest(int size, IntToDoubleFunction values, int count) {
    double[] kept = new double[count];
    Arrays.fill(kept, Double.POSITIVE_INFINITY);
    for (int i = 0; i < size; i++) {
      double value = values.applyAsDouble(i);
      if (value < kept[count - 1]) {
        int found = Arrays.binarySearch(kept, value);
        int at = found < 0 ? -found - 1 : found;
        System.arraycopy(kept, at, kept, at + 1, count - 1 - at);
        kept[at] = value;
      }
    }
    return kept;
  }
}
