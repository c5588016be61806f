package dev.starling.data.table.format;

import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Delimited rows in which a stray quote is an error. FastCSV closes an open quote at the end of the
 * text, so that all later rows become one cell. A marker line after the text reveals that: it must
 * arrive as a row of its own.
 *
 * @param quoting must convert the text before it is parsed
 * @param hasHiveNulls whether {@link Spelling#HIVE_NULL} is a missing value
 */
record CheckedQuotes(Separator separator, Quoting quoting, boolean hasHiveNulls)
    implements RowSyntax.Delimited {
  /** A Unicode noncharacter. */
  private static final char MARKER = '\uFFFF';

  @Override
  public void forEachRow(String name, Reader text, Row buffer, Predicate<Row> wanted)
      throws IOException {
    separator.forEachRow(
        name,
        new Marked(text),
        buffer,
        row -> {
          int last = row.size() - 1;
          if (!row.isEmpty(last) && row.chars()[row.end(last) - 1] == MARKER) {
            if (row.isQuoted(last)) {
              throw RowErrors.of(
                  name, row.line(), "opens a quote that is never closed; remove or close it", "");
            }
            if (row.end(last) == 1) {
              return true;
            }
          }
          requireNoRowInCells(name, row);
          return wanted.test(row);
        });
  }

  /** Refuses a quote that a second stray quote closes some rows later. */
  private void requireNoRowInCells(String name, Row row) {
    for (int column = 0; column < row.size(); column++) {
      if (row.isQuoted(column) && hasLineBreak(row, column) && holdsRow(row, column)) {
        throw RowErrors.of(
            name,
            row.line(),
            "opens a quote that encloses the following rows; remove or close it",
            "column " + (column + 1));
      }
    }
  }

  private static boolean hasLineBreak(Row row, int column) {
    for (int i = row.start(column); i < row.end(column); i++) {
      if (row.chars()[i] == '\n') {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether each further line of a cell has the cells of a row, with numbers where {@code
   * row} has numbers. Free text with line breaks does not.
   */
  private boolean holdsRow(Row row, int column) {
    List<String> lines = row.cell(column).lines().skip(1).toList();
    String between = separator == Separator.BLANKS ? "\\s+" : Pattern.quote("" + separator.mark());
    int numbers = 0;
    for (int line = 0; line < lines.size(); line++) {
      String[] cells = lines.get(line).strip().split(between, -1);
      if (cells.length != (line == lines.size() - 1 ? column + 1 : row.size())) {
        return false;
      }
      for (int i = 0; i < cells.length; i++) {
        numbers += i != column && isNumber(cells[i]) && isNumber(row.cell(i)) ? 1 : 0;
      }
    }
    return numbers > 0;
  }

  private static boolean isNumber(String cell) {
    return !Double.isNaN(new NumberText(false).of(cell.strip().replace(',', '.')));
  }

  /** A text followed by the marker line. */
  private static final class Marked extends Reader {
    private final Reader text;
    private final Reader marker = new StringReader("\n" + MARKER);
    private boolean hasEnded;

    Marked(Reader text) {
      this.text = text;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = hasEnded ? -1 : text.read(buffer, offset, length);
      hasEnded = count < 0;
      return hasEnded ? marker.read(buffer, offset, length) : count;
    }

    @Override
    public void close() throws IOException {
      text.close();
    }
  }
}
