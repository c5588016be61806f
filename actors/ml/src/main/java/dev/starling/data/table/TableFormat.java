package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.NearestName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The syntax and layout of a table.
 *
 * @param skippedRows number of title rows before the header, or before the first sample if there is
 *     no header
 * @param columns number of columns, at least 1
 * @param lastColumn zero-based index of the last non-empty column
 * @param names column names from the header, "" for an unnamed column; empty without a header
 * @param warnings notes on uncertain inferences, each with the option that overrides it
 * @param categorical zero-based columns that the file itself declares categorical
 */
record TableFormat(
    RowSyntax syntax,
    boolean decimalComma,
    int skippedRows,
    int columns,
    int lastColumn,
    List<String> names,
    List<String> warnings,
    NonSamples nonSamples,
    Set<Integer> categorical) {
  TableFormat {
    names = List.copyOf(names);
    warnings = List.copyOf(warnings);
  }

  /** Returns the format of a file that declares its columns, and whose syntax yields a header. */
  static TableFormat declared(
      RowSyntax syntax, List<String> names, Set<Integer> categorical, List<String> warnings) {
    int columns = names.size();
    return new TableFormat(
        syntax, false, 0, columns, columns - 1, names, warnings, NonSamples.NONE, categorical);
  }

  /** Returns a copy that skips other rows, with further notes. */
  TableFormat with(NonSamples skipped, List<String> notes) {
    List<String> all = Stream.concat(warnings.stream(), notes.stream()).toList();
    return new TableFormat(
        syntax, decimalComma, skippedRows, columns, lastColumn, names, all, skipped, categorical);
  }

  /** Returns a copy in which the columns of these names, too, are declared categorical. */
  TableFormat withCategorical(Set<String> declared) {
    Set<Integer> all = new HashSet<>(categorical);
    declared.stream().map(names::indexOf).filter(column -> column >= 0).forEach(all::add);
    return new TableFormat(
        syntax, decimalComma, skippedRows, columns, lastColumn, names, warnings, nonSamples, all);
  }

  boolean hasHeader() {
    return !names.isEmpty();
  }

  /**
   * Returns the index of the column that a user gave by name or by one-based number.
   *
   * @throws DataException if there is no such column; the message suggests a similar name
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

  /** Returns a phrase for messages: {@code column 'age'} or {@code column 3}. */
  String describe(int column) {
    String name = nameOf(column);
    return hasHeader() && !names.get(column).isEmpty() ? "column '" + name + "'" : name;
  }

  /** Returns the column's name in messages and models: its header, or else its one-based number. */
  String nameOf(int column) {
    return hasHeader() && !names.get(column).isEmpty()
        ? names.get(column)
        : "column " + (column + 1);
  }
}
