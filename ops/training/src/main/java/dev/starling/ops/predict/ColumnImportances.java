package dev.starling.ops.predict;

import java.util.List;

/**
 * The permutation importance of a model's columns. The components are the JSON keys.
 *
 * @param samples the rows that were scored
 * @param repeats the shuffles per column
 * @param loss the mean loss on those rows without a shuffle; null if it is not finite
 * @param columns by descending mean
 */
public record ColumnImportances(int samples, int repeats, Double loss, List<Column> columns) {
  /**
   * The increase in the loss when one column is shuffled. A number is null if it is not finite.
   *
   * @param mean over the repeats
   * @param std the standard deviation over the repeats, without Bessel's correction
   */
  public record Column(String name, Double mean, Double std) {}

  public ColumnImportances {
    columns = List.copyOf(columns);
  }
}
