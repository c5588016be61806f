package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a spreadsheet-style list that is not a data set entirely into memory. The encoding and
 * delimiter are detected; empty lines and lines starting with # are skipped.
 */
public final class TextTable {

  /**
   * A non-empty line.
   *
   * @param number one-based line number in the file
   * @param cells unquoted and trimmed
   */
  public record Line(long number, List<String> cells) {
    public Line {
      cells = List.copyOf(cells);
    }
  }

  private TextTable() {}

  /**
   * Returns all lines, including any header.
   *
   * @throws DataException if the file is missing, unreadable or not a table
   */
  public static List<Line> read(Path path) {
    TextFile file = TextFile.of(path);
    try (BufferedReader reader = file.open()) {
      StringBuilder text = new StringBuilder();
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        // Replace comments with empty lines to preserve line numbers.
        text.append(line.strip().startsWith("#") ? "" : line).append('\n');
      }
      return text.toString().isBlank() ? List.of() : lines(file.name(), text.toString());
    } catch (IOException error) {
      throw file.unreadable(error);
    }
  }

  private static List<Line> lines(String name, String text) throws IOException {
    int firstEnd = text.indexOf('\n');
    Separator declared = SeparatorGuess.declared(text.substring(0, firstEnd));
    Separator separator = declared == null ? SeparatorGuess.of(name, text).separator() : declared;
    List<Line> lines = new ArrayList<>();
    separator.forEachRow(
        name,
        new StringReader(declared == null ? text : text.substring(firstEnd)),
        row -> lines.add(new Line(row.line(), row.cells())));
    return lines;
  }

  /**
   * Parses a number with a decimal point or comma: {@code 1.5} or {@code 1,5}.
   *
   * @throws NumberFormatException if the cell is not a number
   */
  public static double number(String cell) {
    double number = new NumberText(false).of(cell.replace(',', '.'));
    if (Double.isNaN(number)) {
      throw new NumberFormatException("not a number, was '" + cell + "'");
    }
    return number;
  }
}
