package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.text.NumberText;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Infers a table's delimiter: the one that gives most rows the same number of cells, and leaves the
 * fewest cells that another delimiter would split further.
 *
 * @param rows the first rows, split by that delimiter
 * @param columns the most common number of cells per row
 */
record SeparatorGuess(
    Separator separator, List<SeparatorGuess.SampleRow> rows, int columns, double score) {
  /**
   * A copy of a row.
   *
   * @param quoted the cells that were quoted, so that delimiters within them are no evidence
   */
  record SampleRow(long line, List<String> cells, BitSet quoted) {
    static SampleRow of(Row row) {
      BitSet quoted = new BitSet();
      IntStream.range(0, row.size()).filter(row::isQuoted).forEach(quoted::set);
      return new SampleRow(row.line(), row.cells(), quoted);
    }

    int size() {
      return cells.size();
    }

    /** Returns the positions of the cells that are not empty. */
    IntStream filled() {
      return IntStream.range(0, size()).filter(column -> !cells.get(column).isEmpty());
    }
  }

  private static final int SCORED_ROWS = 1_000;

  /** Prefix of the first line with which files for spreadsheets declare their delimiter. */
  private static final String DECLARED = "sep=";

  private static final NumberText POINT = new NumberText(false);
  private static final NumberText COMMA = new NumberText(true);

  /**
   * Returns the best-scoring delimiter, or the comma if none gives more than one column.
   *
   * @param head the first complete lines of the text
   * @throws DataException if the text cannot be parsed with the comma either
   */
  public static SeparatorGuess of(String name, String head) throws IOException {
    SeparatorGuess best = null;
    for (Separator candidate : EnumSet.range(Separator.TAB, Separator.BLANKS)) {
      SeparatorGuess guess = tried(candidate, name, head);
      if (guess != null && guess.columns > 1 && (best == null || guess.score > best.score)) {
        best = guess;
      }
      // No score is higher, and the words of a long cell must not be refused as too many columns.
      if (best != null && best.score == 1) {
        break;
      }
    }
    return best == null ? by(Separator.COMMA, name, head) : best;
  }

  /** Returns the delimiter that the first line declares, as in {@code sep=;}, or null. */
  public static Separator declared(String firstLine) {
    String line = firstLine.strip().replace("\"", "");
    return line.length() == DECLARED.length() + 1 && line.regionMatches(true, 0, DECLARED, 0, 4)
        ? Separator.of(line.charAt(DECLARED.length()))
        : null;
  }

  /** Scores a delimiter; returns null if the text's quoting cannot be parsed with it. */
  private static SeparatorGuess tried(Separator separator, String name, String head)
      throws IOException {
    try {
      return by(separator, name, head);
    } catch (HeapFullException tooWide) {
      throw tooWide;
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
          TableLimits.requireColumns(name, row.line(), row.size());
          rows.add(SampleRow.of(row));
          return rows.size() < SCORED_ROWS;
        });
    int columns = modalSize(rows);
    return new SeparatorGuess(separator, rows, columns, score(separator, rows, columns));
  }

  private static int modalSize(List<SampleRow> rows) {
    Map<Integer, Integer> counts = new HashMap<>();
    rows.forEach(row -> counts.merge(row.size(), 1, Integer::sum));
    int mode = 0;
    for (int size : counts.keySet()) {
      int more = counts.get(size) - counts.getOrDefault(mode, 0);
      mode = more > 0 || (more == 0 && size > mode) ? size : mode;
    }
    return mode;
  }

  private static double score(Separator separator, List<SampleRow> rows, int columns) {
    double sum = 0;
    for (SampleRow row : rows) {
      if (row.size() == columns) {
        int whole = 0;
        for (int column = 0; column < columns; column++) {
          whole += row.quoted().get(column) || isWhole(separator, row.cells().get(column)) ? 1 : 0;
        }
        sum += (double) whole / columns;
      }
    }
    return sum / rows.size();
  }

  /** Returns whether no other delimiter would split the cell. */
  private static boolean isWhole(Separator separator, String cell) {
    for (Separator other : Separator.values()) {
      boolean stronger = other.ordinal() < separator.ordinal();
      if (stronger && other.mark() != separator.mark() && cell.indexOf(other.mark()) >= 0) {
        return separator == Separator.BLANKS && other == Separator.COMMA && isNumber(cell);
      }
    }
    String[] words = cell.split(" +", 3);
    return words.length < 2 || isNumber(cell) || !(isNumber(words[0]) && isNumber(words[1]));
  }

  private static boolean isNumber(String text) {
    return !Double.isNaN(POINT.of(text)) || !Double.isNaN(COMMA.of(text));
  }
}
