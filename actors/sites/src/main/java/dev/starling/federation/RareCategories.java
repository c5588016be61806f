package dev.starling.federation;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import java.util.stream.IntStream;

/**
 * Keeps a submitter's schema from singling out rows. A category or a class of one row has weights
 * of its own, which after training spell out that row. Not for DP-SGD, under which the encoding of
 * a row must not depend on the other rows. Stateless.
 */
public final class RareCategories {
  private RareCategories() {}

  /**
   * Returns the rows with each category of fewer than {@code minCount} of them encoded as unknown.
   *
   * @throws RefusedException if most rows have a class of fewer than {@code minCount} rows
   */
  public static DataSet hide(DataSet rows, DataSchema schema, int minCount) {
    requireCommonClasses(rows, minCount);
    float[] features = new float[rows.size() * rows.features()];
    float[] targets = new float[rows.size()];
    int at = 0;
    for (FeatureColumn column : schema.columns()) {
      for (int index = 0; index < column.features(); index++, at++) {
        float absent = column.scales().get(index).apply(0);
        boolean isRare = column.isCategorical() && countOthers(rows, at, absent) < minCount;
        for (int row = 0; row < rows.size(); row++) {
          features[row * rows.features() + at] = isRare ? absent : rows.feature(row, at);
        }
      }
    }
    for (int row = 0; row < rows.size(); row++) {
      targets[row] = rows.target(row);
    }
    return new DataSet(rows.name(), rows.features(), rows.classes(), features, targets);
  }

  private static long countOthers(DataSet rows, int feature, float value) {
    return IntStream.range(0, rows.size())
        .filter(row -> rows.feature(row, feature) != value)
        .count();
  }

  /** A few rows of a rare class are normal at a small site, and other sites have that class too. */
  private static void requireCommonClasses(DataSet rows, int minCount) {
    int[] counts = new int[rows.classes()];
    for (int row = 0; counts.length > 0 && row < rows.size(); row++) {
      counts[(int) rows.target(row)]++;
    }
    if (2 * IntStream.of(counts).filter(count -> count < minCount).sum() > rows.size()) {
      throw new RefusedException(
          Rule.TARGETS,
          "most rows have a class of fewer than " + minCount + " rows, which identifies them");
    }
  }
}
