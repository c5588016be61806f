package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.NearestName;
import dev.starling.data.text.TextCell;
import dev.starling.data.text.TextFile;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The syntax and layout of a table.
 *
 * @param syntax null unless the table is one text, or is treated as one
 * @param skippedRows number of title rows before the header, or before the first sample if there is
 *     no header
 * @param columns number of columns, at least 1
 * @param lastColumn zero-based index of the last non-empty column
 * @param names column names from the header, "" for an unnamed column; empty without a header
 * @param headerLine the line of the header; 0 if the names do not come from one row
 * @param warnings notes on uncertain inferences, each with the option that overrides it
 * @param categorical zero-based columns that the file itself declares categorical
 * @param indices zero-based columns that the file itself declares a row index
 * @param hasOwnMissingMark whether the syntax yields every missing value as an empty cell, so that
 *     texts such as NA are values
 */
@RecordBuilder
public record TableFormat(
    RowSyntax syntax,
    boolean decimalComma,
    int skippedRows,
    int columns,
    int lastColumn,
    List<String> names,
    long headerLine,
    List<String> warnings,
    NonSamples nonSamples,
    Set<Integer> categorical,
    Set<Integer> indices,
    boolean hasOwnMissingMark) {

  private static final int NEAREST_NAMES_WIDTH = 200;

  public TableFormat {
    names = List.copyOf(names);
    warnings = List.copyOf(warnings);
  }

  /** Returns the format of a file that declares its columns, and whose syntax yields a header. */
  public static TableFormat declared(
      RowSyntax syntax,
      List<String> names,
      Set<Integer> categorical,
      boolean hasOwnMissingMark,
      List<String> warnings) {
    int columns = names.size();
    return new TableFormat(
        syntax,
        false,
        0,
        columns,
        columns - 1,
        names,
        0,
        warnings,
        NonSamples.NONE,
        categorical,
        Set.of(),
        hasOwnMissingMark);
  }

  public TableFormat withNames(List<String> newNames) {
    return TableFormatBuilder.builder(this).names(newNames).build();
  }

  /**
   * Returns the format of several sites' joined tables, which may have totals as a CSV file may.
   */
  public TableFormat joined(Set<Integer> rowIndices, boolean mayHaveTotals) {
    return TableFormatBuilder.builder(this)
        .syntax(mayHaveTotals ? new CheckedQuotes(Separator.COMMA) : null)
        .indices(rowIndices)
        .build();
  }

  /** Returns the format of a delimited part file, in which the header is not repeated. */
  TableFormat ofPart() {
    return TableFormatBuilder.builder(this)
        .skippedRows(hasHeader() ? skippedRows : 0)
        .nonSamples(new NonSamples(List.of(), nonSamples.units()))
        .build();
  }

  /**
   * Returns the columns of a delimited text of this layout: its own header, or else the numbers of
   * the cells in its first row. Reads no further.
   */
  List<String> columnsIn(TextFile file) {
    List<String> cells = new ArrayList<>();
    int[] toSkip = {hasHeader() ? skippedRows : 0};
    try (Reader text = file.open()) {
      syntax.forEachRow(
          file.name(),
          text,
          row -> {
            if (toSkip[0]-- == 0) {
              cells.addAll(row.cells());
            }
            return cells.isEmpty();
          });
    } catch (IOException error) {
      throw file.unreadable(error);
    }
    return hasHeader()
        ? ColumnNames.unique(cells)
        : IntStream.rangeClosed(1, cells.size()).mapToObj(Integer::toString).toList();
  }

  boolean isDelimited() {
    return syntax instanceof RowSyntax.Delimited;
  }

  /** Returns whether rows of totals are looked for, which only spreadsheets add. */
  public boolean mayHaveTotals() {
    return syntax instanceof CheckedQuotes;
  }

  public boolean hasHeader() {
    return !names.isEmpty();
  }

  /**
   * Returns the index of the column that a user gave by name or by one-based number.
   *
   * @throws DataException if there is no such column; the message lists the nearest names
   */
  public int columnOf(String wanted, String file) {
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
        "%s has no column '%s'%s; %s; name one by %sa number from 1 to %d"
            .formatted(
                file,
                wanted,
                NearestName.question(wanted, names),
                namesNear(wanted),
                hasHeader() ? "its header or " : "",
                columns));
  }

  public List<Integer> columnsOf(List<String> wanted, String file) {
    return wanted.stream().map(name -> columnOf(name, file)).toList();
  }

  /** Returns a phrase for the error about a missing column: the header's row and closest names. */
  public String namesNear(String wanted) {
    if (!hasHeader()) {
      return "no row was taken for a header (override with --header yes)";
    }
    return (headerLine == 0 ? "" : "row %d was taken for the header, and ".formatted(headerLine))
        + "the nearest names are "
        + TextCell.cut(NearestName.listed(wanted, names), NEAREST_NAMES_WIDTH);
  }

  /** Returns a phrase for messages: {@code column 'age'} or {@code column 3}. */
  public String describe(int column) {
    String name = nameOf(column);
    return hasHeader() && !names.get(column).isEmpty() ? "column '" + name + "'" : name;
  }

  /** Returns the column's name in messages and models: its header, or else its one-based number. */
  public String nameOf(int column) {
    return hasHeader() && !names.get(column).isEmpty()
        ? names.get(column)
        : "column " + (column + 1);
  }
}
