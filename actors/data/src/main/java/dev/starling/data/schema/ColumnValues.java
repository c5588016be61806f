package dev.starling.data.schema;

import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.schema.ColumnStatistics.ColumnType;
import dev.starling.data.table.MappedTable;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.survey.ColumnSummary;
import dev.starling.data.table.survey.TableSurvey;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The summary and the sorted numbers of one column of a site's table. They stay at the site. Used
 * by one thread.
 *
 * <p>With k the policy's {@code min-count}, a site releases the counts of the categories that have
 * at least k rows, up to the 1,000 most frequent. It releases the mean and the variance, unless the
 * column has fewer than k values, or is constant except for 1 to k − 1 values. The integers of a
 * target are counted like categories. If fewer than k rows hold a rare integer, the mean and the
 * variance leave those rows out.
 */
final class ColumnValues {

  private final FeatureColumn column;
  private ColumnSummary summary;
  private double[] numbers = new double[0];
  private int size;

  private ColumnValues(FeatureColumn column) {
    this.column = column;
  }

  /** Reads {@code columns}, of which the last is the target; see {@link MappedTable#summarize}. */
  static List<ColumnValues> read(
      MappedTable table, List<FeatureColumn> columns, boolean needsNoTarget) {
    List<ColumnValues> all = columns.stream().map(ColumnValues::new).toList();
    Iterator<ColumnSummary> summaries =
        table.summarize(columns, needsNoTarget, (values, i) -> all.get(i).add(values)).iterator();
    for (ColumnValues each : all) {
      each.summary = summaries.next();
      Arrays.sort(each.numbers, 0, each.size);
    }
    return all;
  }

  private void add(SampleBlock.Values values) {
    if (values.codes().length > numbers.length - size) {
      numbers = Arrays.copyOf(numbers, Math.toIntExact(size * 3L / 2 + values.codes().length));
    }
    for (char entry : values.codes()) {
      if (!Double.isNaN(values.entries()[entry])) {
        // Adding 0 turns −0 into 0.
        numbers[size++] = values.entries()[entry] + 0.0;
      }
    }
  }

  FeatureColumn column() {
    return column;
  }

  ColumnSummary summary() {
    return summary;
  }

  /** Returns the number with {@code rank} smaller ones; the rank is below the count of values. */
  double ranked(long rank) {
    return numbers[(int) rank];
  }

  boolean isConstant() {
    return column.isCategorical()
        ? summary.categories().size() == 1
        : size > 0 && commonest() == size;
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
    CategoryIndex counts = isTarget ? labels() : summary.categories();
    Map<String, Long> frequent = new TreeMap<>();
    counts
        .mostFrequent(minRows, ColumnStatistics.MAX_CATEGORIES)
        .forEach(category -> frequent.put(category, counts.count(counts.find(category))));
    Moments released = releasedMoments(frequent, minRows);
    return new ColumnStatistics(
        column.name(),
        column.isCategorical()
            ? ColumnType.CATEGORICAL
            : column.isTime() ? ColumnType.TIME : ColumnType.NUMERIC,
        summary.count(),
        summary.missing(),
        hasMoments ? released.mean() : null,
        hasMoments ? released.squaredDeviations() : null,
        frequent,
        column.isCategorical() || (counts.size() > 0 && 2L * counts.size() <= size),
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
      return summary.moments();
    }
    Moments ofFrequent = new Moments();
    Arrays.stream(numbers, 0, size)
        .filter(number -> frequent.containsKey(Labels.nameOf(number)))
        .forEach(ofFrequent::add);
    return ofFrequent;
  }

  /**
   * Counts the possible class labels: the categories, or the numbers if all are among a few
   * integers.
   */
  CategoryIndex labels() {
    CategoryIndex integers = new CategoryIndex(TableSurvey.GUESSED_CLASSES_MAX);
    for (int i = 0; i < size; i++) {
      integers.addRows(Labels.nameOf(numbers[i]), 1);
      if (numbers[i] != Math.rint(numbers[i]) || integers.hasOverflowed()) {
        return new CategoryIndex(0);
      }
    }
    return column.isCategorical() ? summary.categories() : integers;
  }
}
