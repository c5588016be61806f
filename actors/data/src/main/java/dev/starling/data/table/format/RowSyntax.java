package dev.starling.data.table.format;

import dev.starling.data.DataException;
import java.io.IOException;
import java.io.Reader;
import java.util.function.Predicate;

/** A way to write the rows of a table as text: delimited, as JSON lines, or as ARFF. */
interface RowSyntax {
  /**
   * Passes the non-empty rows of {@code text}, including titles and the header, to {@code wanted}
   * until it returns false.
   *
   * @param name file name for error messages
   * @throws DataException if the text cannot be parsed
   */
  void forEachRow(String name, Reader text, Predicate<Row> wanted) throws IOException;

  /** A syntax whose text can be cut between rows, and parsed in pieces. */
  interface Delimited extends RowSyntax {
    Separator separator();

    /** Parses a piece of a text into {@code row}. */
    void forEachRow(String name, Reader text, Row row, Predicate<Row> wanted) throws IOException;

    @Override
    default void forEachRow(String name, Reader text, Predicate<Row> wanted) throws IOException {
      forEachRow(name, text, new Row(0), wanted);
    }
  }
}
