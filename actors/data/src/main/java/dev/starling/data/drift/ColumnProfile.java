package dev.starling.data.drift;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import java.util.Arrays;
import java.util.List;

/**
 * The distribution of one column in a sample of the training rows. The names of the components
 * define {@code profile} in {@code model.json}.
 *
 * @param rows the size of the sample, of which the three counts are parts
 * @param others the rows whose category has no feature of its own
 * @param range the lowest and the highest non-zero number without outliers, in the column's unit;
 *     empty if the column has no such number
 * @param deciles the nine deciles of the non-zero numbers; empty with {@code range}
 * @param smallest the magnitude that 99.5 % of the non-zero numbers reach
 */
public record ColumnProfile(
    int rows,
    int missing,
    int others,
    int zeros,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Double> range,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Double> deciles,
    double smallest) {
  /** Stands for a column of which nothing was recorded. */
  public static final ColumnProfile NONE = new ColumnProfile(0, 0, 0, 0, List.of(), List.of(), 0);

  public ColumnProfile {
    range = range == null ? List.of() : List.copyOf(range);
    deciles = deciles == null ? List.of() : List.copyOf(deciles);
    if (range.isEmpty() ? !deciles.isEmpty() : range.size() != 2 || deciles.size() != 9) {
      throw new IllegalArgumentException("'profile' needs a 'range' of 2 and 9 'deciles', or none");
    }
  }

  /** Profiles each column of a dense table in order, and then the target of a regression. */
  public static List<ColumnProfile> of(DataSchema schema, DataSet train) {
    RowSample sample = new RowSample(schema, true);
    sample.add(train);
    return sample.columns().stream().map(ColumnSample::profile).toList();
  }

  /**
   * Profiles a categorical column by its counts.
   *
   * @param counts the rows of each category, and last those of all other values
   */
  public static ColumnProfile ofCategories(FeatureColumn column, int[] counts) {
    int rows = (int) Math.min(Integer.MAX_VALUE, Arrays.stream(counts).asLongStream().sum());
    int others = counts[counts.length - 1];
    int ofMissing = column.categories().indexOf(FeatureColumn.MISSING);
    // Without a pool, the others are rows whose category a site has withheld, and may be missing.
    int missing = ofMissing < 0 ? 0 : counts[ofMissing] + (column.isPooled() ? 0 : others);
    return new ColumnProfile(rows, missing, others, 0, List.of(), List.of(), 0);
  }

  /** Returns the number of non-zero numbers in the sample. */
  int values() {
    return range.isEmpty() ? 0 : rows - missing - zeros;
  }
}
