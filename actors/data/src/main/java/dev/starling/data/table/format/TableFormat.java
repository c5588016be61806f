package dev.starling.data.table.format;

import dev.starling.data.ColumnList;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.NearestName;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.text.TextCell;
import dev.starling.data.text.TextFile;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
 * @param notes on uncertain inferences, each with the option that overrides it
 * @param categorical zero-based columns that the file itself declares categorical
 * @param indices zero-based columns that the file itself declares a row index, or the type or size
 *     of a vector
 * @param hasOwnMissingMark whether the syntax yields every missing value as an empty cell, so that
 *     texts such as NA are values
 * @param storage how columns and lists are stored, by name; see {@link CommonTypes}
 * @param conversions translate the cells of some columns to the form of the whole table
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
    List<Note> notes,
    NonSamples nonSamples,
    Set<Integer> categorical,
    Set<Integer> indices,
    boolean hasOwnMissingMark,
    Map<String, String> storage,
    Map<Integer, UnaryOperator<Column>> conversions) {

  static final String LIST_ADVICE =
      "a list of numbers gives features if all rows have one length and the data source has keep=NAME";
  private static final int NEAREST_NAMES_WIDTH = 200;

  public TableFormat {
    names = List.copyOf(names);
    notes = List.copyOf(notes);
  }

  /** Returns the format of a file that declares its columns, and whose syntax yields a header. */
  public static TableFormat declared(
      RowSyntax syntax,
      List<String> names,
      Set<Integer> categorical,
      boolean hasOwnMissingMark,
      List<String> notes) {
    int columns = names.size();
    return new TableFormat(
        syntax,
        false,
        0,
        columns,
        columns - 1,
        names,
        0,
        notes.stream().map(Note::of).toList(),
        NonSamples.NONE,
        categorical,
        Set.of(),
        hasOwnMissingMark,
        Map.of(),
        Map.of());
  }

  /** Returns the format of one text in which Hive's null is an ordinary value. */
  public TableFormat withoutHiveNulls() {
    return syntax instanceof CheckedQuotes quotes
        ? TableFormatBuilder.builder(this)
            .syntax(new CheckedQuotes(quotes.separator(), quotes.quoting(), false))
            .build()
        : this;
  }

  public TableFormat withNames(List<String> newNames) {
    return TableFormatBuilder.builder(this).names(newNames).build();
  }

  /**
   * Returns the format of several clients' joined tables, which may have totals as a CSV file may.
   */
  public TableFormat joined(
      Set<Integer> rowIndices, boolean mayHaveTotals, Map<String, String> common) {
    return TableFormatBuilder.builder(this)
        .syntax(mayHaveTotals ? new CheckedQuotes(Separator.COMMA, Quoting.RFC_4180, false) : null)
        .indices(rowIndices)
        .storage(common)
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
    List<String> cells =
        rowsIn(file, hasHeader() ? skippedRows : 0, 1).stream().findFirst().orElse(List.of());
    return hasHeader()
        ? ColumnNames.unique(cells)
        : IntStream.rangeClosed(1, cells.size()).mapToObj(Integer::toString).toList();
  }

  /** Returns up to {@code count} rows of a text, after skipping some. */
  List<List<String>> rowsIn(TextFile file, int skipped, int count) {
    List<List<String>> rows = new ArrayList<>();
    try (Reader text = open(file)) {
      syntax.forEachRow(
          file.name(), text, row -> rows.add(row.cells()) && rows.size() < skipped + count);
    } catch (IOException error) {
      throw file.unreadable(error);
    }
    return rows.subList(Math.min(skipped, rows.size()), rows.size());
  }

  Reader open(TextFile file) throws IOException {
    return syntax instanceof CheckedQuotes quotes
        ? quotes.quoting().converted(file.open())
        : file.open();
  }

  ColumnBlock converted(ColumnBlock block) {
    if (conversions.isEmpty()) {
      return block;
    }
    return block.withColumns(
        IntStream.range(0, block.width())
                .mapToObj(i -> conversions.getOrDefault(i, same -> same).apply(block.column(i)))
                .toList()
            ::get);
  }

  /** Returns the units of those columns that hold durations. */
  public Map<String, String> unitsOf(Stream<String> wanted) {
    return wanted
        .distinct()
        .filter(name -> DataSchema.UNITS.contains(storage.getOrDefault(name, "")))
        .collect(Collectors.toMap(name -> name, storage::get));
  }

  /** Returns whether a name is that of a list or map, or of the type or size of Spark's vector. */
  public boolean isOfList(String name) {
    return CommonTypes.LIST.equals(storage.get(name.replaceFirst("\\.(type|size)$", "")));
  }

  public boolean isElement(int column) {
    return CommonTypes.LIST.equals(storage.get(nameOf(column).replaceFirst("\\.\\d+$", "")));
  }

  /** Returns the end of an error about too few features; "" unless the table has lists. */
  public String listAdvice() {
    return hasLists() ? "; " + LIST_ADVICE : "";
  }

  /** Returns this format with further notes. */
  TableFormat withNotes(List<Note> more) {
    return TableFormatBuilder.builder(this)
        .notes(Stream.concat(notes.stream(), more.stream()).toList())
        .build();
  }

  public boolean hasLists() {
    return storage.containsValue(CommonTypes.LIST);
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
    if (CommonTypes.LIST.equals(storage.get(wanted))) {
      throw new DataException(
          "%s: '%s' is a list; a column of single values is needed".formatted(file, wanted));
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

  /**
   * Like {@link #columnOf}; the name of a list stands for those of its elements that are columns.
   */
  public List<Integer> columnsOf(List<String> wanted, String file) {
    return ColumnList.resolve(wanted, names).stream()
        .flatMap(name ->
            isOfList(name) && !names.contains(name)
                ? IntStream.range(0, names.size())
                    .filter(i -> names.get(i).startsWith(name + "."))
                    .boxed()
                : Stream.of(columnOf(name, file)))
        .toList();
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
