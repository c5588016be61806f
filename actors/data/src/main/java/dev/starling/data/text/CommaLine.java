package dev.starling.data.text;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;

/** Formats and parses single lines of Starling's own CSV files (RFC 4180). Stateless. */
public final class CommaLine {
  private CommaLine() {}

  /** Formats a line without its terminator, quoting cells that contain a comma or a quote. */
  public static String of(List<String> cells) {
    StringWriter out = new StringWriter();
    try (CsvWriter writer = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(out)) {
      writer.writeRecord(cells);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    String line = out.toString();
    return line.substring(0, line.length() - 1);
  }

  /** Parses a line written by {@link #of} or by another RFC 4180 writer. */
  public static List<String> cells(String line) {
    return CsvReader.builder().ofSingleCsvRecord(line).getFields();
  }
}
