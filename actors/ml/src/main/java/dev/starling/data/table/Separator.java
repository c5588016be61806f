package dev.starling.data.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import dev.starling.data.DataException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.Predicate;

/** Field delimiters, in order of preference when several fit equally well. */
public enum Separator implements RowSyntax {
  TAB('\t'),
  SEMICOLON(';'),
  BAR('|'),
  COMMA(','),
  /** Runs of spaces and tabs. */
  BLANKS('\t');

  /**
   * Maximum cell length in characters. A longer cell means a missing quote, or that the file is not
   * a table.
   */
  private static final int LONGEST_CELL = 1 << 20;

  private final char mark;

  Separator(char mark) {
    this.mark = mark;
  }

  char mark() {
    return mark;
  }

  /**
   * Returns the delimiter for {@code mark}, where a space means {@link #BLANKS}; null if there is
   * none.
   */
  static Separator of(char mark) {
    return mark == ' '
        ? BLANKS
        : Arrays.stream(values()).filter(one -> one.mark == mark).findFirst().orElse(null);
  }

  /**
   * Passes the non-empty rows of {@code text} to {@code wanted} until it returns false.
   *
   * @param name file name for error messages
   * @throws IOException if the text cannot be read
   * @throws DataException if the text cannot be parsed as a table
   */
  @Override
  public void forEachRow(String name, Reader text, Predicate<Row> wanted) throws IOException {
    Reader marked = this == BLANKS ? new BlankRuns(text) : text;
    try (CsvReader<Row> rows =
        CsvReader.builder()
            .fieldSeparator(mark)
            .allowMissingFields(true)
            .allowExtraFields(true)
            .trimWhitespacesAroundQuotes(true)
            .maxBufferSize(LONGEST_CELL)
            .build(new Row(), marked)) {
      for (Row row : rows) {
        if (row.filled() > 0 && !wanted.test(row)) {
          return;
        }
      }
    } catch (UncheckedIOException error) {
      throw error.getCause();
    } catch (CsvParseException error) {
      throw refused(name, error);
    }
  }

  private static DataException refused(String name, CsvParseException error) {
    Throwable reason = error.getCause() == null ? error : error.getCause();
    return new DataException(
        "%s cannot be parsed as a table: %s (%s); a quote may be missing there"
            .formatted(name, error.getMessage(), reason.getMessage()),
        error);
  }
}
