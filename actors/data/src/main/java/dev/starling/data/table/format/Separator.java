package dev.starling.data.table.format;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.starling.data.DataException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.Predicate;

/** Field delimiters, in order of preference when several fit equally well. */
enum Separator implements RowSyntax.Delimited {
  TAB('\t'),
  SEMICOLON(';'),
  BAR('|'),
  COMMA(','),
  /** Runs of spaces and tabs. */
  BLANKS('\t'),
  /** Hive's Ctrl-A, which is recognized without a score. */
  HIVE('\u0001');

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
  public static Separator of(char mark) {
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
  public void forEachRow(String name, Reader text, Row row, Predicate<Row> wanted)
      throws IOException {
    parse(name, text, row, true, wanted);
  }

  @Override
  public Separator separator() {
    return this;
  }

  /**
   * @param mayHaveQuotes false selects FastCSV's faster parser, which allows no space around quotes
   */
  public void parse(
      String name, Reader text, Row buffer, boolean mayHaveQuotes, Predicate<Row> wanted)
      throws IOException {
    Reader marked = this == BLANKS ? new BlankRuns(text) : text;
    try (CsvReader<Row> rows =
        CsvReader.builder()
            .fieldSeparator(mark)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .trimWhitespacesAroundQuotes(mayHaveQuotes)
            .maxBufferSize(Integer.MAX_VALUE / 2)
            .build(buffer, new QuoteLimit(name, marked, buffer))) {
      for (Row row : rows) {
        if (row.hasCellsFrom(0) && !wanted.test(row)) {
          return;
        }
      }
    } catch (UncheckedIOException error) {
      throw error.getCause();
    } catch (CsvParseException error) {
      throw error.getCause() instanceof DataException own
          ? own
          : refused(name, buffer.line(), error);
    }
  }

  private static DataException refused(String name, long line, CsvParseException error) {
    // FastCSV counts lines from the start of its piece of the file.
    Throwable reason = error.getCause() == null ? error : error.getCause();
    return new DataException(
        "%s cannot be parsed as a table: row %d (%s); a quote may be missing there"
            .formatted(name, line, reason.getMessage().replaceFirst(" \\(record starting .*", "")),
        error);
  }
}
