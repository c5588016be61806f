package dev.starling.data.table.encoding;

import dev.starling.data.FeatureColumn;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSummary;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.LetterCase;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Selects the categories that get a feature of their own; the others are pooled, as by {@code
 * min_frequency} and {@code max_categories} of scikit-learn's {@code OneHotEncoder}. Stateless.
 */
public final class FrequentCategories {

  private FrequentCategories() {}

  /**
   * Returns the selected categories, sorted: all of them if they are few, and otherwise the most
   * frequent of those with enough rows. A category such as NA is always selected, since it would
   * otherwise be read as missing.
   */
  static List<String> of(CategoryIndex counted, TableOptions options) {
    int max = options.maxCategories();
    boolean areFew = counted.size() <= Math.min(max, TableSurvey.FEW_CATEGORIES);
    Stream<String> frequent =
        counted.mostFrequent(areFew ? 0 : options.minCategoryRows(), max).stream();
    return Stream.concat(frequent, counted.categories().stream().filter(NumberText::isMissing))
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns the summary to which the training rows of a column are added. A category such as NA
   * stays even if only held-out rows have it, or else those would be missing.
   *
   * @param ofAllRows has the categories of all rows
   */
  public static ColumnSummary beforeTrainingRows(ColumnEncoder ofAllRows) {
    ColumnSummary kept = new ColumnSummary();
    ofAllRows.categories().categories().stream()
        .filter(category -> !category.isEmpty() && NumberText.isMissing(category))
        .forEach(category -> kept.categories().addRows(category, 1));
    return kept;
  }

  /**
   * Returns an encoder with the categories of the training rows alone. A category that only
   * held-out rows have would otherwise get a feature with untrained weights. Spellings that differ
   * in letter case are merged into the most frequent one.
   */
  public static ColumnEncoder ofTrainingRows(
      ColumnEncoder ofAllRows, ColumnSummary training, TableOptions options) {
    Map<String, Long> rows = training.categories().counts();
    Collection<List<String>> variants = LetterCase.variants(rows);
    boolean ignoresCase =
        options.reading().has(ReadingRule.ANY_CASE) && !LetterCase.separatesCodes(variants, rows);
    if (ignoresCase) {
      variants.forEach(each -> rows.put(each.get(0), each.stream().mapToLong(rows::remove).sum()));
    }
    CategoryIndex counted = new CategoryIndex(rows.size());
    rows.forEach(counted::addRows);
    List<String> categories =
        new ArrayList<>(ofAllRows.isPooled() ? of(counted, options) : counted.categories());
    // An encoder needs a category, even if the training rows repeat none.
    if (training.missing() > 0 || categories.isEmpty()) {
      categories.add(FeatureColumn.MISSING);
    }
    return ofAllRows.with(categories, ofAllRows.isPooled(), ignoresCase);
  }

  /**
   * Returns whether a quarter of the counted rows have a category that is frequent enough to be
   * learnt, which takes three rows. A text column of many values is otherwise dropped.
   */
  static boolean repeat(CategoryIndex counted) {
    LongStream counts = IntStream.range(0, counted.size()).mapToLong(counted::count);
    return 4 * counts.filter(rows -> rows >= TableOptions.MIN_CATEGORY_ROWS).sum()
        >= counted.total();
  }

  /**
   * Returns a column with the categories of other rows than those from which it was inferred.
   *
   * @param counted the categories of those rows, of which {@link FeatureColumn#MISSING} may be one
   */
  public static FeatureColumn ofOtherRows(
      FeatureColumn inferred, CategoryIndex counted, TableOptions options) {
    if (counted.size() == 0) {
      return inferred;
    }
    ColumnEncoder encoder =
        ColumnEncoder.of(-1, inferred, options.numbers(false), options.reading());
    Map<String, Long> rows = counted.counts();
    long missing = Objects.requireNonNullElse(rows.remove(FeatureColumn.MISSING), 0L);
    ColumnSummary training = beforeTrainingRows(encoder);
    training.add(new ColumnSummary(counted.total() - missing, missing, new Moments(), rows));
    boolean isPooled =
        counted.hasOverflowed()
            || of(training.categories(), options).size() < training.categories().size();
    return ofTrainingRows(encoder.with(inferred.categories(), isPooled, false), training, options)
        .unfitted();
  }
}
