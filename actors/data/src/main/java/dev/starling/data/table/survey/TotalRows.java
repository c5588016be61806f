package dev.starling.data.table.survey;

import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the rows of totals, subtotals and means that spreadsheets add to a table, while it is
 * parsed. A label alone proves nothing, since "total" may be a category: every row with that label
 * must also hold the sums or means of the rows above it. The last row needs no label if all its
 * numbers are sums. Used by one thread.
 */
public final class TotalRows {
  private static final Pattern LABEL =
      Pattern.compile(
          "(?iu)(.* )?((sub-?)?totals?|totale|totaal|sum|suma|(zwischen|gesamt)?summe|gesamt"
              + "|gesamtergebnis|insgesamt|all|overall|mean|average|avg|mittelwert|durchschnitt"
              + "|moyenne|итого|всего|合计|合計)( .*|:)?");

  /** Only the first columns are summed, which keeps the pass cheap for wide tables. */
  private static final int MAX_COLUMNS = 12;

  /** Labels stand in the first cells of a row. */
  private static final int LABEL_COLUMNS = 3;

  private static final int MAX_LABEL_CHARS = 40;

  /** Bounds the memory for columns of free text. */
  private static final int MAX_LABELS = 10_000;

  /** Relative tolerance for totals of rounded numbers. */
  private static final double TOLERANCE = 1e-3;

  /** Means are usually shown with few digits. */
  private static final double MEAN_TOLERANCE = 1e-2;

  /** In a column such as a year or an air pressure, every value is within 1 % of the mean. */
  private static final double MEAN_TOLERANCE_IN_DEVIATIONS = 0.1;

  /** A smaller relative deviation is rounding error. A constant column is no evidence of a mean. */
  private static final double CONSTANT_DEVIATION = 1e-6;

  /** With fewer terms, a row without a label may equal a sum by chance. */
  private static final int MIN_TERMS_UNLABELLED = 5;

  private final boolean dropsTotals;
  private final List<Long> headers = new ArrayList<>();
  private final double[] values;
  private final Sums all;
  private Sums group;
  private final Map<String, List<Long>> linesByLabel = new HashMap<>();
  private final Set<String> categories = new HashSet<>();
  private long lastLine;
  private boolean isLastASum;
  private String lastNewLabel = "";

  public TotalRows(TableFormat format, TableOptions options) {
    dropsTotals = format.mayHaveTotals() && options.totals() == TableOptions.Totals.DROP;
    values = new double[Math.min(MAX_COLUMNS, format.columns())];
    all = new Sums(values.length);
    group = new Sums(values.length);
  }

  /** Returns whether a column must be decoded, because it may hold the label of a total. */
  public boolean needs(int column) {
    return dropsTotals && column < LABEL_COLUMNS;
  }

  /** Returns the lines of the totals, and adds notes on the dropped rows. */
  public Set<Long> lines(List<String> notes) {
    if (!headers.isEmpty()) {
      notes.add("repetitions of the header were dropped: " + listed(headers));
    }
    Set<Long> lines = new TreeSet<>();
    linesByLabel.values().forEach(lines::addAll);
    if (isLastASum) {
      lines.add(lastLine);
    }
    if (!lines.isEmpty()) {
      notes.add(
          "totals or means of other rows were dropped: %s (add totals=keep to the data source to keep them)"
              .formatted(listed(List.copyOf(lines))));
    }
    if (!lastNewLabel.isEmpty() && !lines.contains(lastLine)) {
      notes.add(
          "the last row, %d, is labelled '%s' but is read as a sample; delete it if it is a summary"
              .formatted(lastLine, lastNewLabel));
    }
    return lines;
  }

  private static String listed(List<Long> lines) {
    return lines.size() == 1
        ? "row " + lines.get(0)
        : "row %d and %,d more".formatted(lines.get(0), lines.size() - 1);
  }

  public void add(ColumnBlock block) {
    headers.addAll(block.repeatedHeaders());
    if (!dropsTotals) {
      return;
    }
    Column[] columns =
        IntStream.range(0, values.length).mapToObj(block::column).toArray(Column[]::new);
    String[][] labels =
        Stream.of(columns).limit(LABEL_COLUMNS).map(TotalRows::labels).toArray(String[][]::new);
    for (int row = 0; row < block.rows(); row++) {
      String label = "";
      for (int column = 0; column < values.length; column++) {
        int entry = columns[column].codes()[row];
        values[column] = columns[column].number(entry);
        label = label.isEmpty() && column < labels.length ? labels[column][entry] : label;
      }
      isLastASum =
          row == block.rows() - 1
              && all.isExactSum(values, filledCells(block, row) < values.length);
      addValues(label, block.lines()[row]);
    }
  }

  private static long filledCells(ColumnBlock block, int row) {
    return IntStream.range(0, block.width())
        .filter(column -> block.column(column).codes()[row] != Column.EMPTY)
        .count();
  }

  private void addValues(String label, long line) {
    lastLine = line;
    lastNewLabel = "";
    if (!label.isEmpty() && !categories.contains(label) && categories.size() < MAX_LABELS) {
      lastNewLabel = label;
      if (all.isSummary(values) || group.isSummary(values)) {
        linesByLabel.computeIfAbsent(label, first -> new ArrayList<>()).add(line);
        group = new Sums(values.length);
        return;
      }
      categories.add(label);
      linesByLabel.remove(label);
    }
    all.add(values);
    group.add(values);
  }

  /** Returns the label of each entry; "" for most. */
  private static String[] labels(Column column) {
    return IntStream.range(0, column.entries())
        .mapToObj(entry -> Double.isNaN(column.number(entry)) ? column.text(entry) : "")
        .map(cell ->
            !cell.isEmpty() && cell.length() <= MAX_LABEL_CHARS && LABEL.matcher(cell).matches()
                ? cell.toLowerCase(Locale.ROOT)
                : "")
        .toArray(String[]::new);
  }

  /** Running sums per column. */
  private static final class Sums {
    private final double[] sums;
    private final double[] squares;
    private final long[] counts;
    private final long[] nonZero;

    Sums(int columns) {
      sums = new double[columns];
      squares = new double[columns];
      counts = new long[columns];
      nonZero = new long[columns];
    }

    void add(double[] values) {
      for (int column = 0; column < values.length; column++) {
        if (!Double.isNaN(values[column])) {
          sums[column] += values[column];
          squares[column] += values[column] * values[column];
          counts[column]++;
          nonZero[column] += values[column] == 0 ? 0 : 1;
        }
      }
    }

    /** Returns whether half of the numbers are sums, or else all are sums or means. */
    boolean isSummary(double[] values) {
      int compared = 0;
      int summed = 0;
      int averaged = 0;
      int constant = 0;
      for (int column = 0; column < values.length; column++) {
        if (!Double.isNaN(values[column]) && nonZero[column] >= 2) {
          compared++;
          if (isNear(values[column], sums[column], TOLERANCE)) {
            summed++;
          } else if (isNear(values[column], sums[column] / counts[column], MEAN_TOLERANCE)) {
            double mean = sums[column] / counts[column];
            double deviation =
                Math.sqrt(Math.max(0, squares[column] / counts[column] - mean * mean));
            if (deviation <= CONSTANT_DEVIATION * Math.abs(mean)) {
              constant++;
            } else if (Math.abs(values[column] - mean)
                <= MEAN_TOLERANCE_IN_DEVIATIONS * deviation) {
              averaged++;
            }
          }
        }
      }
      return compared > constant
          && (2 * summed >= compared || summed + averaged + constant == compared);
    }

    /** Returns whether all numbers are sums: two at least, or one in a row with empty cells. */
    boolean isExactSum(double[] values, boolean hasEmptyCell) {
      int summed = 0;
      for (int column = 0; column < values.length; column++) {
        if (!Double.isNaN(values[column])) {
          if (!isNear(values[column], sums[column], TOLERANCE)) {
            return false;
          }
          summed += nonZero[column] >= MIN_TERMS_UNLABELLED && values[column] != 0 ? 1 : 0;
        }
      }
      return summed >= (hasEmptyCell ? 1 : 2);
    }

    private static boolean isNear(double value, double expected, double tolerance) {
      return Math.abs(value - expected) <= tolerance * Math.abs(expected);
    }
  }
}
