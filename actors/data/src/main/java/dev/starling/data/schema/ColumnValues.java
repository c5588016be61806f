package dev.starling.data.schema;

import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.schema.ColumnStatistics.ColumnType;
import dev.starling.data.table.MappedTable;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.survey.TableSurvey;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The values of one column of a site's table. They stay at the site. Used by one thread. */
final class ColumnValues implements MappedTable.ColumnSink {

  private final FeatureColumn column;
  private final Map<String, Long> categories = new HashMap<>();
  private final Moments moments = new Moments();
  private double[] numbers = new double[0];
  private int size;
  private long count;
  private long missing;

  private ColumnValues(FeatureColumn column) {
    this.column = column;
  }

  /** Reads {@code columns}, of which the last is the target; see {@link MappedTable#read}. */
  static List<ColumnValues> read(
      MappedTable table, List<FeatureColumn> columns, boolean needsNoTarget) {
    List<ColumnValues> values = columns.stream().map(ColumnValues::new).toList();
    table.read(columns, values, needsNoTarget);
    values.forEach(each -> Arrays.sort(each.numbers, 0, each.size));
    return values;
  }

  @Override
  public void add(Column cells, double[] values) {
    int[] rows = cells.rowsOfEntries();
    for (int entry = 0; entry < rows.length; entry++) {
      if (Double.isNaN(values[entry])) {
        missing += rows[entry];
        continue;
      }
      count += rows[entry];
      // Categories that are first seen after so many others count as rare.
      if (column.isCategorical()
          && (categories.size() < TableSurvey.MAX_COUNTED
              || categories.containsKey(cells.text(entry)))) {
        categories.merge(cells.text(entry), (long) rows[entry], Long::sum);
      }
    }
    for (char entry : cells.codes()) {
      if (!column.isCategorical() && !Double.isNaN(values[entry])) {
        addNumber(values[entry]);
      }
    }
  }

  private void addNumber(double value) {
    if (size == numbers.length) {
      numbers = Arrays.copyOf(numbers, 16 + size + size / 2);
    }
    // Adding 0 turns −0 into 0.
    numbers[size++] = value + 0.0;
    moments.add(value);
  }

  FeatureColumn column() {
    return column;
  }

  /** Returns the number of values that are not missing. */
  long count() {
    return count;
  }

  long missingCount() {
    return missing;
  }

  Map<String, Long> categories() {
    return categories;
  }

  double deviation() {
    return moments.scale().deviation();
  }

  /** Returns the number with {@code rank} smaller ones; the rank is below {@link #count}. */
  double ranked(long rank) {
    return numbers[(int) rank];
  }

  boolean isConstant() {
    return column.isCategorical() ? categories.size() == 1 : size > 0 && commonest() == size;
  }

  long countOutside(double low, double high) {
    return Arrays.stream(numbers, 0, size).filter(value -> value < low || value > high).count();
  }

  /** Returns how often the most frequent number occurs. */
  private int commonest() {
    int longest = 0;
    int run = 0;
    for (int i = 0; i < size; i++) {
      run = i > 0 && numbers[i] == numbers[i - 1] ? run + 1 : 1;
      longest = Math.max(longest, run);
    }
    return longest;
  }

  /**
   * Returns what may be released about the column.
   *
   * @param minRows least number of rows behind a category or a moment
   * @param isTarget whether integers may be class labels, and are counted as categories too
   */
  ColumnStatistics statistics(int minRows, boolean isTarget) {
    // If only a few rows differ from a constant, the moments give those rows' values away.
    int differing = size - commonest();
    boolean hasMoments = size >= minRows && (differing == 0 || differing >= minRows);
    Map<String, Long> counts = isTarget && !column.isCategorical() ? integerCounts() : categories;
    Map<String, Long> frequent = new TreeMap<>();
    counts.entrySet().stream()
        .filter(entry -> entry.getValue() >= minRows)
        .sorted(byFrequency())
        .limit(ColumnStatistics.MAX_CATEGORIES)
        .forEach(entry -> frequent.put(entry.getKey(), entry.getValue()));
    Moments released = releasedMoments(frequent, minRows);
    return new ColumnStatistics(
        column.name(),
        column.isCategorical()
            ? ColumnType.CATEGORICAL
            : column.isTime() ? ColumnType.TIME : ColumnType.NUMERIC,
        count,
        missing,
        hasMoments ? released.mean() : null,
        hasMoments ? released.squaredDeviations() : null,
        frequent,
        column.isCategorical() || (!counts.isEmpty() && 2L * counts.size() <= count),
        column.time());
  }

  /**
   * Leaves out the rows with a rare integer if there are fewer than {@code minRows}. The exact
   * moments, less those of the counted integers, would give their values away.
   *
   * @param frequent the released count of each integer
   */
  private Moments releasedMoments(Map<String, Long> frequent, int minRows) {
    long rare = size - frequent.values().stream().mapToLong(Long::longValue).sum();
    if (frequent.isEmpty() || rare <= 0 || rare >= minRows) {
      return moments;
    }
    Moments ofFrequent = new Moments();
    Arrays.stream(numbers, 0, size)
        .filter(number -> frequent.containsKey(Labels.nameOf(number)))
        .forEach(ofFrequent::add);
    return ofFrequent;
  }

  /** Orders categories from the most frequent, and ties by name. */
  static Comparator<Map.Entry<String, Long>> byFrequency() {
    return Map.Entry.<String, Long>comparingByValue()
        .reversed()
        .thenComparing(Map.Entry.comparingByKey());
  }

  /** Returns the count of each number if all are among a few integers, and otherwise nothing. */
  Map<String, Long> integerCounts() {
    Map<String, Long> counts = new HashMap<>();
    for (int i = 0; i < size; i++) {
      counts.merge(Labels.nameOf(numbers[i]), 1L, Long::sum);
      if (numbers[i] != Math.rint(numbers[i]) || counts.size() > TableSurvey.GUESSED_CLASSES_MAX) {
        return Map.of();
      }
    }
    return counts;
  }
}
