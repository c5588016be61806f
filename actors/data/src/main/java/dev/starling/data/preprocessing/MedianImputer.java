package dev.starling.data.preprocessing;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Imputes missing values in numeric columns with the column's median. */
public final class MedianImputer {
  /** Maximum number of rows used for a median; larger data are subsampled at a fixed stride. */
  private static final int MEDIAN_ROWS = 20_000;

  /** Allowed rounding error of a median, in standard deviations. */
  private static final double MEDIAN_TOLERANCE = 1e-6;

  /** The values of a row that share a cache line. */
  private static final int ADJACENT_VALUES = 16;

  private MedianImputer() {}

  /**
   * Returns {@code schema} with the medians, in the columns' units, as imputation values.
   *
   * @param sets the scaled, compact rows on which the medians are fitted; NaN for a missing value
   */
  public static DataSchema fit(DataSchema schema, List<float[]> sets) {
    RowLayout layout = RowLayout.compact(schema);
    List<FeatureColumn> columns = new ArrayList<>();
    float[] medians = medians(sets, layout.values());
    int at = 0;
    for (FeatureColumn column : schema.columns()) {
      double median =
          column.isCategorical()
              ? 0
              : unscaleAndRound(column.scales().get(0), medians[layout.valueOf(at)]);
      columns.add(column.withImputedValue(median));
      at += column.features();
    }
    return new DataSchema(columns, schema.target(), schema.units(), schema.mapping());
  }

  /** Returns the median of each stored value. */
  private static float[] medians(List<float[]> sets, int width) {
    int rows = sets.stream().mapToInt(set -> set.length / width).sum();
    int stride = 1 + rows / MEDIAN_ROWS;
    double[][] samples = new double[Math.min(width, ADJACENT_VALUES)][rows / stride + sets.size()];
    float[] medians = new float[width];
    for (int first = 0; first < width; first += samples.length) {
      int[] counts = new int[Math.min(samples.length, width - first)];
      for (float[] set : sets) {
        for (int row = 0; row < set.length / width; row += stride) {
          addPresent(set, row * width + first, samples, counts);
        }
      }
      for (int i = 0; i < counts.length; i++) {
        medians[first + i] = median(samples[i], counts[i]);
      }
    }
    return medians;
  }

  private static void addPresent(float[] set, int from, double[][] samples, int[] counts) {
    for (int i = 0; i < counts.length; i++) {
      if (!Float.isNaN(set[from + i])) {
        samples[i][counts[i]++] = set[from + i];
      }
    }
  }

  /** Reorders the first {@code count} values. */
  private static float median(double[] values, int count) {
    if (count == 0) {
      return 0;
    }
    float upper = (float) Quickselect.select(values, count, count / 2);
    double lower = values[(count - 1) / 2];
    for (int i = 0; i < count / 2; i++) {
      lower = values[i] > lower ? values[i] : lower;
    }
    return ((float) lower + upper) / 2;
  }

  /**
   * Unscales a median and rounds it to the fewest decimals within the tolerance, to remove float32
   * noise.
   */
  private static double unscaleAndRound(Scale scale, float scaled) {
    BigDecimal exact = BigDecimal.valueOf(scale.undo(scaled));
    double tolerance =
        MEDIAN_TOLERANCE * scale.deviation() * (scale.isLinear() ? 1 : scale.asinh().spread());
    for (int decimals = 0; decimals < exact.scale(); decimals++) {
      BigDecimal shorter = exact.setScale(decimals, RoundingMode.HALF_EVEN);
      if (shorter.subtract(exact).abs().doubleValue() <= tolerance) {
        return shorter.doubleValue();
      }
    }
    return exact.doubleValue();
  }

  /**
   * Replaces every missing value in place with the imputation value of {@code schema}, and returns
   * their positions.
   *
   * @param stored scaled rows in {@code layout}; NaN for a missing value
   */
  public static BitSet impute(float[] stored, DataSchema schema, RowLayout layout) {
    float[] imputedValues = new float[layout.values()];
    int at = 0;
    for (FeatureColumn column : schema.columns()) {
      imputedValues[layout.valueOf(at)] = column.scales().get(0).apply(column.imputedValue());
      at += column.features();
    }
    BitSet missing = new BitSet();
    for (int i = 0; (i = DataSet.nextNotFinite(stored, i)) < stored.length; i++) {
      if (Float.isNaN(stored[i])) {
        stored[i] = imputedValues[i % imputedValues.length];
        missing.set(i);
      }
    }
    return missing;
  }
}
