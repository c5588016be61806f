package dev.starling.ops.text;

import dev.starling.data.text.TextCell;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.summary.NumberFormats;
import java.util.List;
import java.util.Objects;

/** Formats the permutation importance of a model's columns for people. */
public final class ImportanceText {
  private static final int ROWS_MAX = 50;
  private static final int NAME_COLUMNS_MAX = 40;
  private static final int DECIMALS_MIN = 4;
  private static final int DECIMALS_MAX = 9;
  private static final String COLUMN = "column";

  private ImportanceText() {}

  /** Returns a table of the most important columns, as newline-terminated lines. */
  public static String of(ColumnImportances importances) {
    List<ColumnImportances.Column> shown = importances.columns().stream().limit(ROWS_MAX).toList();
    int width =
        shown.stream()
            .mapToInt(column -> TextCell.width(TextCell.cut(column.name(), NAME_COLUMNS_MAX)))
            .reduce(COLUMN.length(), Math::max);
    int decimals = decimals(importances);
    SummaryLines lines = new SummaryLines();
    lines.add(
        "importance",
        "increase in the loss when a column is shuffled (%d repeats on %s samples)",
        importances.repeats(),
        NumberFormats.count(importances.samples()));
    lines.add("", "%s  %12s  %12s", TextCell.left(COLUMN, width), "mean", "std");
    for (ColumnImportances.Column column : shown) {
      lines.add(
          "",
          "%s  %12s  %12s",
          TextCell.left(column.name(), width),
          NumberFormats.fixed(column.mean(), decimals),
          NumberFormats.fixed(column.std(), decimals));
    }
    if (shown.size() < importances.columns().size()) {
      lines.add(
          "",
          "showing %d of %s columns; --format json lists all",
          shown.size(),
          NumberFormats.count(importances.columns().size()));
    }
    return lines.text(true);
  }

  /** Returns the number of decimals that shows at least three digits of the largest mean. */
  public static int decimals(ColumnImportances importances) {
    double largest =
        importances.columns().stream()
            .map(ColumnImportances.Column::mean)
            .filter(Objects::nonNull)
            .mapToDouble(Math::abs)
            .max()
            .orElse(0);
    return largest == 0
        ? DECIMALS_MIN
        : Math.max(
            DECIMALS_MIN, Math.min(DECIMALS_MAX, 2 - (int) Math.floor(StrictMath.log10(largest))));
  }
}
