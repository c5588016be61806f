package dev.starling.data.table.survey;

import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.table.block.Column;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The mergeable statistics of a column whose type is known: the number of missing values, and the
 * moments of its numbers or the counts of its categories. The scales and categories of a schema are
 * fitted to these, whether the rows are those of a whole table, of chunks or of sites. Used by one
 * thread.
 */
public final class ColumnSummary {
  private final Moments moments = new Moments();
  private final CategoryIndex categories = new CategoryIndex(Integer.MAX_VALUE);
  private long count;
  private long missing;

  public ColumnSummary() {}

  /**
   * Creates a summary from statistics that were gathered elsewhere.
   *
   * @param count the number of values that are not missing; the moments and the categories may
   *     cover fewer
   */
  public ColumnSummary(long count, long missing, Moments moments, Map<String, Long> categories) {
    this.count = count;
    this.missing = missing;
    this.moments.add(moments);
    categories.forEach(this.categories::addRows);
  }

  /** Returns the summary of all rows. The rounding of its moments depends on the parts' order. */
  public static ColumnSummary merged(Stream<ColumnSummary> parts) {
    ColumnSummary all = new ColumnSummary();
    parts.forEachOrdered(all::add);
    return all;
  }

  /** Adds the rows of another summary. */
  public void add(ColumnSummary other) {
    count += other.count;
    missing += other.missing;
    moments.add(other.moments);
    for (int index = 0; index < other.categories.size(); index++) {
      categories.addRows(other.categories.category(index), other.categories.count(index));
    }
  }

  /** Adds numbers or times in their order. NaN is a missing value. */
  public void addNumbers(SampleBlock.Values values) {
    long before = moments.count();
    moments.add(values);
    count += moments.count() - before;
    missing += values.codes().length - (moments.count() - before);
  }

  /**
   * Adds categorical cells. A category that is first seen after {@value TableSurvey#MAX_COUNTED}
   * others gets no count, and so is treated as rare.
   *
   * @param isMissing tests an entry of {@code cells}
   */
  public void addCategories(Column cells, IntPredicate isMissing) {
    int[] rows = cells.rowsOfEntries();
    for (int entry = 0; entry < rows.length; entry++) {
      if (isMissing.test(entry)) {
        missing += rows[entry];
        continue;
      }
      count += rows[entry];
      String category = cells.text(entry);
      if (categories.size() < TableSurvey.MAX_COUNTED || categories.find(category) >= 0) {
        categories.addRows(category, rows[entry]);
      }
    }
  }

  /** Returns the number of values that are not missing. */
  public long count() {
    return count;
  }

  public long missing() {
    return missing;
  }

  public Moments moments() {
    return moments;
  }

  public CategoryIndex categories() {
    return categories;
  }
}
