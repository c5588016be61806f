package dev.starling.federation;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.sample.MinCount;
import dev.starling.data.sample.RowCopies;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps a submitter's schema from singling out rows. A category or a class of one row has weights
 * of its own, which after training spell out that row. Not for DP-SGD, under which the encoding of
 * a row must not depend on the other rows. Stateless.
 */
public final class RareCategories {
  private RareCategories() {}

  /**
   * Returns the rows with each category of too few persons encoded as unknown.
   *
   * @throws RefusedException if most rows have a class of too few persons
   */
  public static DataSet hide(DataSet rows, DataSchema schema, MinCount minCount) {
    requireCommonClasses(rows, minCount);
    RowLayout layout = rows.layout();
    float[] stored = Arrays.copyOf(rows.storedRows(), rows.size() * layout.values());
    int feature = 0;
    for (FeatureColumn column : schema.columns()) {
      for (int index = 0; column.isCategorical() && index < column.features(); index++) {
        int value = layout.valueOf(feature + index);
        if (!layout.isOneHot(value)) {
          hideRare(stored, value, layout.values(), minCount, column.scales().get(index).apply(0));
        } else if (index == 0) {
          hideRare(stored, value, layout.values(), minCount, -1);
        }
      }
      feature += column.features();
    }
    return rows.withRows(stored, rows.imputed());
  }

  /** Replaces the rare ones among every {@code stride}-th value by {@code absent}. */
  private static void hideRare(
      float[] stored, int first, int stride, MinCount minCount, float absent) {
    Set<Float> common = minCount.common(row -> stored[first + row * stride]);
    for (int at = first; at < stored.length; at += stride) {
      stored[at] = common.contains(stored[at]) ? stored[at] : absent;
    }
  }

  /** A few rows of a rare class are normal at a small site, and other sites have that class too. */
  private static void requireCommonClasses(DataSet rows, MinCount minCount) {
    int[] classes = RowCopies.classesOf(rows);
    Set<Integer> common = minCount.common(row -> classes[row]);
    long rare = IntStream.of(classes).filter(label -> !common.contains(label)).count();
    if (rows.classes() > 0 && 2 * rare > rows.size()) {
      throw new RefusedException(
          PolicyRule.TARGETS,
          "most rows have a class of fewer than "
              + minCount.min()
              + " persons, which identifies them");
    }
  }
}
