package dev.starling.data.text;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;

/** A line of a file of our own with commas between its cells (RFC 4180). Stateless. */
public final class CommaLine {
  private CommaLine() {}

  /** The line without its end; cells with a comma or a quote in them are quoted. */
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

  /** The cells of a line that {@link #of} wrote, or another program in the same way. */
  public static List<String> cells(String line) {
    return CsvReader.builder().ofSingleCsvRecord(line).getFields();
  }
}
