package dev.starling.data.schema;

import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.MinCount;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.schema.ColumnStatistics.ColumnType;
import dev.starling.data.table.MappedTable;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.survey.ColumnSummary;
import dev.starling.data.table.survey.TableSurvey;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoublePredicate;

/**
 * The summary and the values of one column of a site's table. They stay at the site. Used by one
 * thread.
 *
 * <p>With k the policy's {@code min-count}, a site releases the counts of the categories that have
 * at least k persons, up to the 1,000 most frequent. It releases the mean and the variance, unless
 * the column has values of fewer than k persons, or is constant except for 1 to k − 1 persons. The
 * integers of a target are counted like categories. If fewer than k persons hold a rare integer,
 * the mean and the variance leave their rows out.
 */
final class ColumnValues {

  /** More values can identify persons. The limit is DataSHIELD's {@code nfilter.levels.max}. */
  static final int MAX_UNLISTED_VALUES = 40;

  private final FeatureColumn column;
  private ColumnSummary summary;

  /** Each row's number, or the index of its category; NaN or −1 if it is missing. */
  private double[] ofRow = new double[0];

  private int rows;

  /** In ascending order; empty for a categorical column. */
  private double[] numbers;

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
      each.numbers =
          Arrays.stream(each.ofRow, 0, each.column.isCategorical() ? 0 : each.rows)
              .filter(number -> !Double.isNaN(number))
              .toArray();
      Arrays.sort(each.numbers);
    }
    return all;
  }

  private void add(SampleBlock.Values values) {
    if (values.codes().length > ofRow.length - rows) {
      ofRow = Arrays.copyOf(ofRow, Math.toIntExact(rows * 3L / 2 + values.codes().length));
    }
    for (char entry : values.codes()) {
      // Adding 0 turns −0 into 0.
      ofRow[rows++] = values.entries()[entry] + 0.0;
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
        : numbers.length > 0 && numbers[0] == numbers[numbers.length - 1];
  }

  long countOutside(double low, double high) {
    return Arrays.stream(numbers).filter(value -> value < low || value > high).count();
  }

  /** Returns the most frequent number; NaN if there is none. */
  private double mode() {
    double mode = Double.NaN;
    // A run of equal numbers is the longest so far if it reaches back that far.
    for (int i = 0, longest = 0; i < numbers.length; i++) {
      if (numbers[i] == numbers[i - longest]) {
        mode = numbers[i];
        longest++;
      }
    }
    return mode;
  }

  /** Returns whether the name or the values of the column suggest that it identifies persons. */
  boolean mayIdentify() {
    String name = column.name();
    return SplitWarnings.mayNamePersons(name)
        || summary.categories().size() > MAX_UNLISTED_VALUES
        || (SplitWarnings.IDENTIFIER.matcher(name).matches()
            && Arrays.stream(numbers).distinct().count() > MAX_UNLISTED_VALUES);
  }

  /**
   * Returns what may be released about the column.
   *
   * @param maxClasses the most integers that are counted as categories; 0 for a feature
   */
  ColumnStatistics statistics(MinCount minCount, int maxClasses) {
    // If only a few persons differ from a constant, the moments give their values away.
    double mode = mode();
    boolean hasMoments =
        numbers.length > 0
            && minCount.isMetBy(
                row -> !Double.isNaN(ofRow[row]) && (isConstant() || ofRow[row] != mode));
    CategoryIndex counts = maxClasses > 0 ? labels() : summary.categories();
    Map<String, Long> frequent = new TreeMap<>();
    if (counts.size() > 0 && (column.isCategorical() || counts.size() <= maxClasses)) {
      Set<Double> common = minCount.common(row -> ofRow[row]);
      counts.mostFrequent(minCount.min(), ColumnStatistics.MAX_CATEGORIES).stream()
          .filter(name ->
              common.contains(
                  column.isCategorical() ? counts.find(name) : Double.parseDouble(name)))
          .forEach(name -> frequent.put(name, counts.count(counts.find(name))));
    }
    Moments released = hasMoments ? releasedMoments(frequent, minCount) : null;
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
        column.isCategorical() || (counts.size() > 0 && 2L * counts.size() <= numbers.length),
        column.time());
  }

  /**
   * Leaves out the rows with a rare integer if too few persons have one. The exact moments, less
   * those of the counted integers, would give their values away.
   *
   * @param frequent the released count of each integer
   */
  private Moments releasedMoments(Map<String, Long> frequent, MinCount minCount) {
    DoublePredicate isFrequent = number -> frequent.containsKey(Labels.nameOf(number));
    if (frequent.isEmpty()
        || Arrays.stream(numbers).allMatch(isFrequent)
        || minCount.isMetBy(row -> !Double.isNaN(ofRow[row]) && !isFrequent.test(ofRow[row]))) {
      return summary.moments();
    }
    Moments ofFrequent = new Moments();
    Arrays.stream(numbers).filter(isFrequent).forEach(ofFrequent::add);
    return ofFrequent;
  }

  /**
   * Counts the possible class labels: the categories, or the numbers if all are among a few
   * integers.
   */
  CategoryIndex labels() {
    CategoryIndex integers = new CategoryIndex(TableSurvey.GUESSED_CLASSES_MAX);
    for (double number : numbers) {
      integers.addRows(Labels.nameOf(number), 1);
      if (number != Math.rint(number) || integers.hasOverflowed()) {
        return new CategoryIndex(0);
      }
    }
    return column.isCategorical() ? summary.categories() : integers;
  }
}
