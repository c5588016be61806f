package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.NearestName;
import java.util.List;

/**
 * How a table is written.
 *
 * @param skippedRows that come before the header or, without one, the first sample: titles
 * @param columns how many there are, at least 1
 * @param lastColumn the last one that holds anything, from 0
 * @param names of the columns as the header has them, "" for none; empty without a header
 * @param doubts what was guessed, with the option that decides it
 */
record TableFormat(
    Separator separator,
    boolean decimalComma,
    int skippedRows,
    int columns,
    int lastColumn,
    List<String> names,
    List<String> doubts) {
  TableFormat {
    names = List.copyOf(names);
    doubts = List.copyOf(doubts);
  }

  boolean hasHeader() {
    return !names.isEmpty();
  }

  /**
   * The column that a user names by its header or by its number from 1.
   *
   * @throws DataException when there is none, with what was meant perhaps
   */
  int columnOf(String wanted, String file) {
    int named = names.indexOf(wanted);
    if (named >= 0) {
      return named;
    }
    for (int column = 0; column < columns; column++) {
      if (wanted.equals(Integer.toString(column + 1))) {
        return column;
      }
    }
    throw new DataException(
        "%s has no column '%s'%s; name one by %sa number from 1 to %d"
            .formatted(
                file,
                wanted,
                NearestName.question(wanted, names),
                hasHeader() ? "its header or " : "",
                columns));
  }

  /** The column in a sentence: {@code column 'age'} or {@code column 3}. */
  String told(int column) {
    String name = nameOf(column);
    return hasHeader() && !names.get(column).isEmpty() ? "column '" + name + "'" : name;
  }

  /** What a column is called in messages and models: by its name, or by its number from 1. */
  String nameOf(int column) {
    return hasHeader() && !names.get(column).isEmpty()
        ? names.get(column)
        : "column " + (column + 1);
  }
}
