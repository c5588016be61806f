package dev.starling.data.table;

import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects a categorical column's categories from the training rows alone. A category that only
 * held-out rows have would otherwise get a feature with untrained weights. Used by one thread.
 */
final class TrainingCategories {
  private final ColumnEncoder encoder;
  private final CategoryIndex counted = new CategoryIndex(FrequentCategories.MAX_COUNTED);
  private boolean hasMissingValues;

  /**
   * @param encoder has the categories of all rows
   */
  TrainingCategories(ColumnEncoder encoder) {
    this.encoder = encoder;
    // A category such as NA stays even if only held-out rows have it, or else those would be
    // missing.
    encoder.categories().categories().stream()
        .filter(category -> !category.isEmpty() && NumberText.isMissing(category))
        .forEach(category -> counted.add(category.toCharArray(), 0, category.length(), 0));
  }

  void add(Row row) {
    int column = encoder.column();
    if (encoder.isMissing(row)) {
      hasMissingValues = true;
    } else {
      counted.add(row.chars(column), row.start(column), row.end(column), row.line());
    }
  }

  /** Returns the encoder with the categories of the rows that were added. */
  ColumnEncoder encoder(TableOptions options) {
    List<String> categories =
        new ArrayList<>(
            encoder.isPooled()
                ? FrequentCategories.of(counted, options)
                : counted.categories().stream().sorted().toList());
    // An encoder needs a category, even if the training rows repeat none.
    if (hasMissingValues || categories.isEmpty()) {
      categories.add(FeatureColumn.MISSING);
    }
    return encoder.with(categories, encoder.isPooled());
  }
}
