package dev.starling.data.preprocessing;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Imputes missing values in numeric columns with the column's median. */
public final class MedianImputer {
  /** Maximum number of rows used for a median; larger data are subsampled at a fixed stride. */
  private static final int MEDIAN_ROWS = 20_000;

  /** Allowed rounding error of a median, in standard deviations. */
  private static final double MEDIAN_TOLERANCE = 1e-6;

  private final float[][] parts;
  private final int[] sizes;
  private final IntPredicate isFitted;

  /**
   * @param parts scaled, row-major features of each split; NaN for a missing value
   * @param sizes number of rows in each split
   * @param isFitted selects the splits on which the medians are fitted
   */
  public MedianImputer(float[][] parts, int[] sizes, IntPredicate isFitted) {
    this.parts = parts;
    this.sizes = sizes;
    this.isFitted = isFitted;
  }

  /** Returns {@code schema} with the medians as imputation values. */
  public DataSchema fit(DataSchema schema, RowLayout layout) {
    return schema.imputed(medians(schema, layout));
  }

  /** Returns each feature's median over the selected splits, in the column's original unit. */
  private double[] medians(DataSchema schema, RowLayout layout) {
    double[] medians = new double[schema.features()];
    int at = 0;
    for (FeatureColumn column : schema.columns()) {
      if (!column.isCategorical()) {
        medians[at] =
            unscaleAndRound(column.scales().get(0), median(layout.valueOf(at), layout.values()));
      }
      at += column.features();
    }
    return medians;
  }

  private float median(int feature, int width) {
    int rows = IntStream.range(0, sizes.length).filter(isFitted).map(i -> sizes[i]).sum();
    int stride = 1 + rows / MEDIAN_ROWS;
    float[] values = new float[rows / stride + sizes.length];
    int count = 0;
    for (int part = 0; part < sizes.length; part++) {
      for (int row = 0; isFitted.test(part) && row < sizes[part]; row += stride) {
        float value = parts[part][row * width + feature];
        if (!Float.isNaN(value)) {
          values[count++] = value;
        }
      }
    }
    Arrays.sort(values, 0, count);
    return count == 0 ? 0 : (values[(count - 1) / 2] + values[count / 2]) / 2;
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
    for (int i = 0; i < stored.length; i++) {
      if (Float.isNaN(stored[i])) {
        stored[i] = imputedValues[i % imputedValues.length];
        missing.set(i);
      }
    }
    return missing;
  }
}
