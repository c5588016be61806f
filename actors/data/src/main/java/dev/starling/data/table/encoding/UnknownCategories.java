package dev.starling.data.table.encoding;

import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Collects the categories of one column that were not seen in training, for a warning. Used by one
 * thread.
 */
public final class UnknownCategories {
  /** Maximum number of categories listed in the warning. */
  private static final int MAX_LISTED = 3;

  private final ColumnEncoder column;

  /** One more than are listed, which shows that there are others. */
  private final CategoryIndex named = new CategoryIndex(MAX_LISTED + 1);

  private long rows;

  public UnknownCategories(ColumnEncoder column) {
    this.column = column;
  }

  public void add(ColumnBlock block) {
    if (column.categories() == null || column.isPooled()) {
      return;
    }
    Column cells = block.column(column.column());
    int[] counts = cells.rowsOfEntries();
    for (int entry = 0; entry < counts.length; entry++) {
      if (!column.isMissing(cells, entry) && column.value(cells, entry) < 0) {
        rows += counts[entry];
        named.addRows(cells.text(entry), counts[entry]);
      }
    }
  }

  /** Returns a warning, unless all categories were known. */
  public Optional<String> warning() {
    return rows == 0
        ? Optional.empty()
        : Optional.of(
            "column '%s': %s %s, not seen in training and treated as unknown; known categories: %s"
                .formatted(
                    column.name(),
                    rows == 1 ? "1 row contains" : "%,d rows contain".formatted(rows),
                    listed(named),
                    listed(column.categories())));
  }

  private static String listed(CategoryIndex index) {
    List<String> all =
        index.categories().stream().filter(each -> !each.equals(FeatureColumn.MISSING)).toList();
    return all.stream()
            .limit(MAX_LISTED)
            .map(each -> "'" + each + "'")
            .collect(Collectors.joining(", "))
        + (all.size() > MAX_LISTED ? " and others" : "");
  }
}
