package dev.starling.data.schema;

import dev.starling.data.TimeFeatures;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.table.survey.ColumnSummary;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The statistics of one column that a site releases. {@link ColumnValues} says which are withheld;
 * k is the site's {@code min-count}.
 *
 * @param count the number of values that are not missing
 * @param mean null if withheld or categorical; in seconds since 1970 for a time
 * @param squaredDeviations the sum of (x − mean)²; null exactly if the mean is
 * @param categories the count of each category, or each integer of a target, of at least k persons
 * @param discrete whether the values could be class labels
 * @param time null unless the type is {@link ColumnType#TIME}
 */
public record ColumnStatistics(
    String name,
    ColumnType type,
    long count,
    long missing,
    Double mean,
    Double squaredDeviations,
    Map<String, Long> categories,
    boolean discrete,
    TimeFeatures time) {

  /** Maximum number of categories of a column, at a site and in a merged schema. */
  static final int MAX_CATEGORIES = 1000;

  /** A bound on counts, far above any table in memory, so that their sums cannot overflow. */
  private static final long MAX_ROWS = 1L << 40;

  /** The type that a site inferred from its cells. */
  public enum ColumnType {
    NUMERIC,
    CATEGORICAL,
    TIME
  }

  public ColumnStatistics {
    Objects.requireNonNull(type, "type");
    categories = Collections.unmodifiableMap(new TreeMap<>(categories));
    boolean hasValidMoments =
        mean == null
            ? squaredDeviations == null
            : Double.isFinite(mean)
                && squaredDeviations != null
                && squaredDeviations >= 0
                && Double.isFinite(squaredDeviations);
    if (name.isEmpty()
        || !isCount(count)
        || !isCount(missing)
        || !hasValidMoments
        || categories.size() > MAX_CATEGORIES
        || categories.containsKey("")
        || !categories.values().stream().allMatch(ColumnStatistics::isCount)
        || (type == ColumnType.TIME) != (time != null)) {
      throw new IllegalArgumentException(
          "the statistics of column '" + name + "' are inconsistent or not finite");
    }
  }

  private static boolean isCount(long count) {
    return count >= 0 && count <= MAX_ROWS;
  }

  /** Returns the released statistics for merging; withheld moments are those of no value. */
  ColumnSummary summary() {
    return new ColumnSummary(
        count,
        missing,
        mean == null ? new Moments() : new Moments(count, mean, squaredDeviations),
        categories);
  }
}
