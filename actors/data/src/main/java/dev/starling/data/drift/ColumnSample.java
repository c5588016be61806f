package dev.starling.data.drift;

import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The sampled rows of one column. Zeros are set apart, since no change of the unit moves them.
 *
 * @param others the rows whose category has no feature of its own
 * @param values the scaled numbers that are not 0 in the column's unit, ascending; empty for
 *     categories and times
 */
record ColumnSample(
    FeatureColumn column, int rows, int missing, int others, int zeros, float[] values) {
  /** The share of the values at each end that may be outliers. */
  static final double TAIL = 0.005;

  /** An outlier lies beyond the other values by more than this share of their range. */
  private static final double FENCE = 0.25;

  /**
   * @param cells scaled numbers, with NaN for a missing one; or indices of categories, with −1 for
   *     none. The array is overwritten.
   */
  static ColumnSample of(FeatureColumn column, float[] cells) {
    if (column.isCategorical()) {
      return ofCategories(column, cells);
    }
    float zero = column.scales().get(0).apply(0);
    boolean hasValues = !column.isTime() && column.scales().get(0).deviation() > 0;
    int missing = 0;
    int zeros = 0;
    int count = 0;
    for (float cell : cells) {
      if (Float.isNaN(cell)) {
        missing++;
      } else if (hasValues && cell == zero) {
        zeros++;
      } else if (hasValues) {
        cells[count++] = cell;
      }
    }
    return new ColumnSample(column, cells.length, missing, 0, zeros, sorted(cells, count));
  }

  /**
   * Returns the first cells in ascending order, and overwrites them. This is a radix sort, because
   * {@link Arrays#sort} would take longer than the model's predictions.
   */
  static float[] sorted(float[] cells, int count) {
    float[] values = Arrays.copyOf(cells, count);
    for (int shift = 0; shift < Float.SIZE; shift += Byte.SIZE) {
      int[] ends = new int[1 << Byte.SIZE];
      for (float value : values) {
        ends[digit(value, shift)]++;
      }
      for (int digit = 1; digit < ends.length; digit++) {
        ends[digit] += ends[digit - 1];
      }
      for (int i = count - 1; i >= 0; i--) {
        cells[--ends[digit(values[i], shift)]] = values[i];
      }
      System.arraycopy(cells, 0, values, 0, count);
    }
    return values;
  }

  /** Returns a byte of an unsigned key that has the order of the floats. */
  private static int digit(float value, int shift) {
    int bits = Float.floatToRawIntBits(value);
    return ((bits ^ ((bits >> 31) | Integer.MIN_VALUE)) >>> shift) & 0xFF;
  }

  private static ColumnSample ofCategories(FeatureColumn column, float[] cells) {
    int ofMissing = column.categories().indexOf(FeatureColumn.MISSING);
    // Only a one-hot column is stored as the index of its category.
    boolean areIndices =
        column.features() > 1 && column.scales().stream().allMatch(Scale.NONE::equals);
    int missing = 0;
    int others = 0;
    for (int row = 0; areIndices && row < cells.length; row++) {
      if (cells[row] < 0 || cells[row] >= column.categories().size()) {
        others++;
      } else if ((int) cells[row] == ofMissing) {
        missing++;
      }
    }
    return new ColumnSample(column, cells.length, missing, others, 0, new float[0]);
  }

  Scale scale() {
    return column.scales().get(0);
  }

  ColumnProfile profile() {
    if (values.length == 0) {
      return new ColumnProfile(rows, missing, others, zeros, List.of(), List.of(), 0);
    }
    double low = quantile(TAIL);
    double high = quantile(1 - TAIL);
    double fence = FENCE * (high - low);
    double[] magnitudes = new double[values.length];
    Arrays.setAll(magnitudes, i -> Math.abs(scale().undo(values[i])));
    // They fall and then rise, which a sort merges at once, and which is quickselect's worst case.
    Arrays.sort(magnitudes);
    return new ColumnProfile(
        rows,
        missing,
        others,
        zeros,
        List.of(
            shortest(scale().apply(Math.max(quantile(0), low - fence))),
            shortest(scale().apply(Math.min(quantile(1), high + fence)))),
        IntStream.range(1, 10).mapToObj(decile -> quantile(decile / 10.0)).toList(),
        round(BigDecimal.valueOf(magnitudes[(int) (TAIL * values.length)]), 3));
  }

  /** Returns a quantile of the values, of which there must be one, in the column's unit. */
  double quantile(double level) {
    return shortest(values[(int) Math.round(level * (values.length - 1))]);
  }

  /** Returns the shortest decimal that is scaled to a value, so that ties stay ties. */
  private double shortest(float scaled) {
    double exact = Math.max(-Double.MAX_VALUE, Math.min(Double.MAX_VALUE, scale().undo(scaled)));
    BigDecimal decimal = BigDecimal.valueOf(exact);
    for (int digits = 1; digits <= 15; digits++) {
      double rounded = round(decimal, digits);
      if (scale().apply(rounded) == scaled) {
        return rounded;
      }
    }
    return exact;
  }

  private static double round(BigDecimal value, int digits) {
    return value.round(new MathContext(digits)).doubleValue();
  }

  /** Counts the values from {@code low} to {@code high}, both inclusive, in the column's unit. */
  int countBetween(double low, double high) {
    return Math.max(
        0, countBelow(Math.nextUp(scale().apply(high))) - countBelow(scale().apply(low)));
  }

  private int countBelow(float scaled) {
    int low = 0;
    int high = values.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (values[middle] < scaled) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * Returns the Kolmogorov–Smirnov distance from a profile at its deciles, or the difference in the
   * share of zeros if that is larger. Both must have values.
   */
  double distanceFrom(ColumnProfile known) {
    double distance =
        Math.abs(
            (double) zeros / (rows - missing)
                - (double) known.zeros() / (known.rows() - known.missing()));
    for (int i = 0; i < known.deciles().size(); i++) {
      double level = (i + 1) / 10.0;
      float decile = scale().apply(known.deciles().get(i));
      double below = (double) countBelow(decile) / values.length;
      double atMost = (double) countBelow(Math.nextUp(decile)) / values.length;
      distance = Math.max(distance, Math.max(below - level, level - atMost));
    }
    return distance;
  }
}
