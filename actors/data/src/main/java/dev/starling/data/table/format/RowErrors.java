package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.text.TextCell;

/** Creates the errors of row parsers, whose details stay on the node that read the file. */
public final class RowErrors {
  private static final int MAX_DETAIL_COLUMNS = 160;

  private RowErrors() {}

  /**
   * @param cause a constant without % that continues "row 7"; may travel to other machines
   * @param detail may quote the file; "" for none
   */
  static DataException of(String file, long line, String cause, String detail) {
    String local = "%s: row %d %s".formatted(file, line, cause);
    return new DataException(
            detail.isEmpty()
                ? local
                : local + " (" + TextCell.cut(detail, MAX_DETAIL_COLUMNS) + ")")
        .sharing("row %d " + cause, line);
  }

  /** Returns the error for a row with another number of cells than the table has columns. */
  public static DataException misfit(
      String file, long line, int cells, int columns, boolean mayLackQuote) {
    return new DataException(
            "%s: row %d has %d columns where most have %d%s"
                .formatted(
                    file,
                    line,
                    cells,
                    columns,
                    mayLackQuote ? "; is a quote or a separator missing there?" : ""))
        .sharing(
            "row %d has %d columns, and most rows have %d; check its quotes and separators",
            line, cells, columns);
  }
}
