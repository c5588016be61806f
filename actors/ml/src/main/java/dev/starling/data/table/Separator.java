package dev.starling.data.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import dev.starling.data.DataException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.Predicate;

/** What parts the cells of a row, in the order in which equally good ones are preferred. */
public enum Separator {
  TAB('\t'),
  SEMICOLON(';'),
  BAR('|'),
  COMMA(','),
  /** Runs of blanks. */
  BLANKS('\t');

  /** Characters of the longest cell. Beyond it, a quote is missing or the file is no table. */
  private static final int LONGEST_CELL = 1 << 20;

  private final char mark;

  Separator(char mark) {
    this.mark = mark;
  }

  char mark() {
    return mark;
  }

  /** The one whose mark is {@code mark}; a blank stands for runs of them. Null for none. */
  static Separator of(char mark) {
    return mark == ' '
        ? BLANKS
        : Arrays.stream(values()).filter(one -> one.mark == mark).findFirst().orElse(null);
  }

  /**
   * Hands out the rows of {@code text} that hold something, until {@code wanted} says no.
   *
   * @param name of the file, for messages
   * @throws IOException when the text cannot be read
   * @throws DataException when it is no table
   */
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
    } catch (UncheckedIOException fault) {
      throw fault.getCause();
    } catch (CsvParseException fault) {
      throw refused(name, fault);
    }
  }

  private static DataException refused(String name, CsvParseException fault) {
    Throwable reason = fault.getCause() == null ? fault : fault.getCause();
    return new DataException(
        "%s is no table that can be read: %s (%s); a quote may be missing there"
            .formatted(name, fault.getMessage(), reason.getMessage()),
        fault);
  }
}
