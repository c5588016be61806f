package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.text.TextCell;

/** Creates the errors of row parsers, whose details stay on the node that read the file. */
final class RowErrors {
  private RowErrors() {}

  /**
   * @param cause a constant without % that continues "row 7"; may travel to other machines
   * @param detail may quote the file; "" for none
   */
  static DataException of(String file, long line, String cause, String detail) {
    String local = "%s: row %d %s".formatted(file, line, cause);
    return ShareableText.attach(
        new DataException(detail.isEmpty() ? local : local + " (" + shortened(detail) + ")"),
        "row %d " + cause,
        line);
  }

  private static String shortened(String detail) {
    return TextCell.cut(detail, 160);
  }
}
