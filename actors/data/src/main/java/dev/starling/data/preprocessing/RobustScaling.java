package dev.starling.data.preprocessing;

import dev.starling.data.AsinhTransform;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Listing;
import dev.starling.data.Parallel;
import dev.starling.data.Scale;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/**
 * Finds the numeric columns whose standard deviation is set by outliers or a heavy tail, so that
 * standardization would map most of their values to one number, and gives them an {@link
 * AsinhTransform}. All other columns keep their scales. Stateless.
 *
 * <p>The spread is 1.4826 times the median absolute deviation, which is σ for normal data. Values
 * equal to the median are left out of it, so that a column of mostly zeros has a spread too.
 *
 * <p>A column counts as heavy-tailed if its standard deviation exceeds five times that spread.
 */
public final class RobustScaling {
  private static final double SPREAD_PER_MAD = 1.4826;

  /** A log-normal column reaches this ratio of deviation to spread at about σ = 1.4. */
  private static final double MAX_DEVIATION_IN_SPREADS = 5;

  /** A column stays linear if the transform would lower its R² with the target by more. */
  private static final double MAX_R2_LOSS = 0.02;

  /** Medians are estimated from a subsample, of at most about this many rows and values. */
  private static final int SAMPLED_ROWS = 2000;

  private static final int SAMPLED_VALUES = 2_000_000;

  private RobustScaling() {}

  /**
   * Returns {@code standardized} with new scales for the columns that need them.
   *
   * @param rows the number of samples that {@code samples} yields
   * @param samples the training samples
   */
  public static DataSchema fit(DataSchema standardized, int rows, SampleBlock.Source samples) {
    Map<Integer, Scale> scales = new HashMap<>();
    int[] numeric = standardized.numericColumns();
    if (numeric.length == 0 || rows == 0) {
      return standardized;
    }
    double[][] sampled = subsample(numeric, rows, samples);
    List<Candidate> candidates = new ArrayList<>();
    for (int i = 0; i < numeric.length; i++) {
      double[] values = sampled[i];
      double median = median(values, -Double.MAX_VALUE);
      for (int row = 0; row < values.length; row++) {
        values[row] = Math.abs(values[row] - median);
      }
      double spread = SPREAD_PER_MAD * median(values, Double.MIN_VALUE);
      if (standardized.columns().get(numeric[i]).scales().get(0).deviation()
          > MAX_DEVIATION_IN_SPREADS * spread) {
        candidates.add(new Candidate(numeric[i], new AsinhTransform(median, spread)));
      }
    }
    if (candidates.isEmpty()) {
      return standardized;
    }
    boolean isRegression = standardized.target().isNumber();
    samples.forEachBlock(
        row -> true,
        block ->
            Parallel.forEach(candidates.size(), i -> candidates.get(i).add(block, isRegression)));
    for (Candidate candidate : candidates) {
      if (!isRegression || !candidate.isLinearInTarget()) {
        scales.put(candidate.column, candidate.scale());
      }
    }
    return standardized.rescaled(
        i -> scales.getOrDefault(i, standardized.columns().get(i).scales().get(0)),
        standardized.target().scale());
  }

  /** Returns a line that names the columns with a transform, or no line if there are none. */
  public static List<String> notes(DataSchema schema) {
    List<String> names =
        schema.columns().stream()
            .filter(column -> !column.scales().get(0).isLinear())
            .map(FeatureColumn::name)
            .toList();

    return names.isEmpty()
        ? List.of()
        : List.of(
            "outliers or heavy tails are compressed with asinh in %s (add scale=standard to the data source to turn this off)"
                .formatted(Listing.quoted(names, 10)));
  }

  /** Draws one row from each of equally long blocks, at offsets that no period of the data has. */
  private static double[][] subsample(int[] numeric, int rows, SampleBlock.Source samples) {
    int wanted = Math.max(100, Math.min(SAMPLED_ROWS, SAMPLED_VALUES / numeric.length));
    int blockRows = (rows - 1) / wanted + 1;
    double[][] sampled = new double[numeric.length][(rows - 1) / blockRows + 1];
    Arrays.stream(sampled).forEach(values -> Arrays.fill(values, Double.NaN));
    double goldenRatio = (Math.sqrt(5) - 1) / 2;
    int[] next = {0};
    BitSet drawn = new BitSet();
    for (int run = 0; run < sampled[0].length; run++) {
      drawn.set(run * blockRows + (int) ((run * goldenRatio) % 1 * blockRows));
    }
    samples.forEachBlock(
        drawn::get,
        block -> {
          Parallel.forEach(
              numeric.length,
              i -> {
                SampleBlock.Values values = block.column(numeric[i]);
                for (int row = 0; row < block.rows(); row++) {
                  sampled[i][next[0] + row] = values.get(row);
                }
              });
          next[0] += block.rows();
        });
    return sampled;
  }

  /** Returns the upper median of the values from {@code least} on; NaN if there are none. */
  private static double median(double[] values, double least) {
    double[] kept = new double[values.length];
    int count = 0;
    for (double value : values) {
      kept[count] = value;
      count += value >= least ? 1 : 0;
    }
    return count == 0 ? Double.NaN : Quickselect.select(kept, count, count / 2);
  }

  /** The statistics of one feature with and without its transform. */
  private static final class Candidate {
    private final int column;
    private final AsinhTransform asinh;
    private final Moments transformed = new Moments();
    private final SimpleRegression before = new SimpleRegression();
    private final SimpleRegression after = new SimpleRegression();

    Candidate(int column, AsinhTransform asinh) {
      this.column = column;
      this.asinh = asinh;
    }

    void add(SampleBlock block, boolean isRegression) {
      SampleBlock.Values values = block.column(column);
      double[] compressed = Arrays.stream(values.entries()).map(asinh::apply).toArray();
      transformed.add(new SampleBlock.Values(values.codes(), compressed));
      for (int row = 0; isRegression && row < block.rows(); row++) {
        double value = compressed[values.codes()[row]];
        if (!Double.isNaN(value)) {
          before.addData(values.get(row), block.targets()[row]);
          after.addData(value, block.targets()[row]);
        }
      }
    }

    /** Returns whether the extreme values are signal: the target grows in proportion to them. */
    boolean isLinearInTarget() {
      return before.getRSquare() > after.getRSquare() + MAX_R2_LOSS;
    }

    Scale scale() {
      Scale standard = transformed.scale();
      return new Scale(standard.mean(), standard.deviation(), asinh);
    }
  }
}
