package dev.starling.data.table;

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
 * A list that people keep in a spreadsheet and that is no data set, whole in memory. Its encoding
 * and what parts its cells are found out; empty lines and those that begin with # are passed over.
 */
public final class TextTable {

  /**
   * A line that holds something.
   *
   * @param number in the file, from 1
   * @param cells without quotes and blanks around them
   */
  public record Line(long number, List<String> cells) {
    public Line {
      cells = List.copyOf(cells);
    }
  }

  private TextTable() {}

  /**
   * All lines, one with names of columns included.
   *
   * @throws DataException when the file is not there, cannot be read or is no table
   */
  public static List<Line> read(Path path) {
    TextFile file = TextFile.of(path);
    try (BufferedReader reader = file.open()) {
      StringBuilder text = new StringBuilder();
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        // What is passed over stays as an empty line, so that the others keep their numbers.
        text.append(line.strip().startsWith("#") ? "" : line).append('\n');
      }
      return text.toString().isBlank() ? List.of() : lines(file.name(), text.toString());
    } catch (IOException fault) {
      throw file.unreadable(fault);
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
   * The number that a cell writes, {@code 1.5} or {@code 1,5}.
   *
   * @throws NumberFormatException when it writes none
   */
  public static double number(String cell) {
    double number = new NumberText(false).of(cell.replace(',', '.'));
    if (Double.isNaN(number)) {
      throw new NumberFormatException("not a number, was '" + cell + "'");
    }
    return number;
  }
}
