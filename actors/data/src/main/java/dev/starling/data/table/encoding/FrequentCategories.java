package dev.starling.data.table.encoding;

import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.NumberText;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the categories that get a feature of their own; the others are pooled, as by {@code
 * min_frequency} and {@code max_categories} of scikit-learn's {@code OneHotEncoder}. Stateless.
 */
final class FrequentCategories {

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
        IntStream.range(0, counted.size())
            .filter(index -> areFew || counted.count(index) >= options.minCategoryRows())
            .boxed()
            .sorted(
                Comparator.comparingLong((Integer index) -> -counted.count(index))
                    .thenComparing(counted::category))
            .limit(max)
            .map(counted::category);
    return Stream.concat(frequent, counted.categories().stream().filter(NumberText::isMissing))
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns whether a quarter of the counted rows have a category that is frequent enough to be
   * learnt.
   */
  static boolean repeat(CategoryIndex counted) {
    long[] counts = IntStream.range(0, counted.size()).mapToLong(counted::count).toArray();
    return 4 * Arrays.stream(counts).filter(rows -> rows >= TableOptions.MIN_CATEGORY_ROWS).sum()
        >= Arrays.stream(counts).sum();
  }
}
