package dev.starling.data.table.encoding;

import dev.starling.data.FeatureColumn;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the categories of one column that were not seen in training, for a warning. Used by one
 * thread.
 */
public final class UnknownCategories {
  /** Maximum number of categories listed in the warning. */
  private static final int MAX_LISTED = 3;

  private final ColumnEncoder column;
  private final Set<String> named = new LinkedHashSet<>();
  private boolean hasMore;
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
        name(cells.text(entry));
      }
    }
  }

  private void name(String category) {
    if (named.size() < MAX_LISTED) {
      named.add(category);
    } else {
      hasMore |= !named.contains(category);
    }
  }

  /** Returns a warning, unless all categories were known. */
  public Optional<String> warning() {
    return rows == 0
        ? Optional.empty()
        : Optional.of(
            ("column '%s': %s %s%s, not seen in training and treated as unknown; known "
                    + "categories: %s")
                .formatted(
                    column.name(),
                    rows == 1 ? "1 row contains" : "%,d rows contain".formatted(rows),
                    quoted(List.copyOf(named)),
                    hasMore ? " and others" : "",
                    known()));
  }

  private String known() {
    List<String> categories =
        column.categories().categories().stream()
            .filter(category -> !category.equals(FeatureColumn.MISSING))
            .toList();
    return quoted(categories.subList(0, Math.min(MAX_LISTED, categories.size())))
        + (categories.size() > MAX_LISTED ? " and others" : "");
  }

  private static String quoted(List<String> categories) {
    return categories.stream()
        .map(category -> "'" + category + "'")
        .collect(Collectors.joining(", "));
  }
}
