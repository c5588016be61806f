package dev.starling.federation;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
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
  private static void hideRare(float[] stored, int first, int stride, int minCount, float absent) {
    Map<Float, Integer> counts = new HashMap<>();
    for (int at = first; at < stored.length; at += stride) {
      counts.merge(stored[at], 1, Integer::sum);
    }
    for (int at = first; at < stored.length; at += stride) {
      stored[at] = counts.get(stored[at]) < minCount ? absent : stored[at];
    }
  }

  /** A few rows of a rare class are normal at a small site, and other sites have that class too. */
  private static void requireCommonClasses(DataSet rows, int minCount) {
    int[] counts = new int[rows.classes()];
    for (int row = 0; counts.length > 0 && row < rows.size(); row++) {
      counts[(int) rows.target(row)]++;
    }
    if (2 * IntStream.of(counts).filter(count -> count < minCount).sum() > rows.size()) {
      throw new RefusedException(
          PolicyRule.TARGETS,
          "most rows have a class of fewer than " + minCount + " rows, which identifies them");
    }
  }
}
