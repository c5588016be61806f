package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.text.NumberText;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds what parts the cells of a table: the separator by which most rows have as many cells, and
 * the fewest cells look as if another would part them further.
 *
 * @param rows of the beginning, as that separator parts them
 * @param columns that most of them have
 */
public record SeparatorGuess(Separator separator, List<SampleRow> rows, int columns, double score) {
  private static final int SCORED_ROWS = 1_000;

  /** What stands in the first line of files that spreadsheets are to open. */
  private static final String DECLARED = "sep=";

  private static final NumberText POINT = new NumberText(false);
  private static final NumberText COMMA = new NumberText(true);

  /**
   * @param head the beginning of the text, whole lines
   * @throws DataException when no separator makes columns of it
   */
  public static SeparatorGuess of(String name, String head) throws IOException {
    SeparatorGuess best = null;
    for (Separator candidate : Separator.values()) {
      SeparatorGuess guess = tried(candidate, name, head);
      if (guess != null && guess.columns > 1 && (best == null || guess.score > best.score)) {
        best = guess;
      }
    }
    return best == null ? by(Separator.COMMA, name, head) : best;
  }

  /** The separator that the first line declares, as {@code sep=;}; null for none. */
  public static Separator declared(String firstLine) {
    String line = firstLine.strip().replace("\"", "");
    return line.length() == DECLARED.length() + 1 && line.regionMatches(true, 0, DECLARED, 0, 4)
        ? Separator.of(line.charAt(DECLARED.length()))
        : null;
  }

  /** Null when quotes show that it parts nothing. */
  private static SeparatorGuess tried(Separator separator, String name, String head)
      throws IOException {
    try {
      return by(separator, name, head);
    } catch (DataException misread) {
      return null;
    }
  }

  public static SeparatorGuess by(Separator separator, String name, String head)
      throws IOException {
    List<SampleRow> rows = new ArrayList<>();
    separator.forEachRow(
        name,
        new StringReader(head),
        row -> {
          rows.add(SampleRow.of(row));
          return rows.size() < SCORED_ROWS;
        });
    int columns = usualSize(rows);
    return new SeparatorGuess(separator, rows, columns, score(separator, rows, columns));
  }

  private static int usualSize(List<SampleRow> rows) {
    Map<Integer, Integer> counts = new HashMap<>();
    rows.forEach(row -> counts.merge(row.size(), 1, Integer::sum));
    int usual = 0;
    for (int size : counts.keySet()) {
      int more = counts.get(size) - counts.getOrDefault(usual, 0);
      usual = more > 0 || (more == 0 && size > usual) ? size : usual;
    }
    return usual;
  }

  private static double score(Separator separator, List<SampleRow> rows, int columns) {
    double sum = 0;
    for (SampleRow row : rows) {
      if (row.size() == columns) {
        int whole = 0;
        for (int column = 0; column < columns; column++) {
          whole += row.isQuoted(column) || isWhole(separator, row.cells().get(column)) ? 1 : 0;
        }
        sum += (double) whole / columns;
      }
    }
    return sum / rows.size();
  }

  /** Whether no other separator would part the cell. */
  private static boolean isWhole(Separator separator, String cell) {
    for (Separator other : Separator.values()) {
      boolean stronger = other.ordinal() < separator.ordinal();
      if (stronger && other.mark() != separator.mark() && cell.indexOf(other.mark()) >= 0) {
        return separator == Separator.BLANKS && other == Separator.COMMA && isNumber(cell);
      }
    }
    String[] words = cell.split(" +", -1);
    return words.length < 2 || isNumber(cell) || !(isNumber(words[0]) && isNumber(words[1]));
  }

  private static boolean isNumber(String text) {
    return !Double.isNaN(POINT.of(text)) || !Double.isNaN(COMMA.of(text));
  }
}
