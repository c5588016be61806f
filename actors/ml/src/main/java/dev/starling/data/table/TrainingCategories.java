package dev.starling.data.table;

import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects a column's categories from the training rows alone. A category that only held-out rows
 * have would otherwise get a feature with untrained weights. Used by one thread.
 */
final class TrainingCategories {
  private final ColumnEncoder encoder;

  /** Null unless the column is categorical. */
  private final CategoryIndex counted;

  private boolean hasMissingValues;

  /**
   * @param encoder has the categories of all rows
   */
  TrainingCategories(ColumnEncoder encoder) {
    this.encoder = encoder;
    counted =
        encoder.categories() == null ? null : new CategoryIndex(FrequentCategories.MAX_COUNTED);
  }

  void add(Row row) {
    if (counted == null) {
      return;
    }
    if (encoder.isMissing(row)) {
      hasMissingValues = true;
    } else {
      counted.add(row.chars(), row.start(encoder.column()), row.end(encoder.column()), row.line());
    }
  }

  /**
   * Returns the encoder with the categories of the rows that were added.
   *
   * @param maxCategories the limit for a column whose rare categories are pooled
   */
  ColumnEncoder encoder(int maxCategories) {
    if (counted == null) {
      return encoder;
    }
    List<String> categories =
        new ArrayList<>(
            encoder.isPooled()
                ? FrequentCategories.of(counted, maxCategories)
                : counted.categories().stream().sorted().toList());
    // An encoder needs a category, even if the training rows repeat none.
    if (hasMissingValues || categories.isEmpty()) {
      categories.add(FeatureColumn.MISSING);
    }
    return new ColumnEncoder(
        encoder.column(),
        encoder.name(),
        CategoryIndex.of(categories),
        encoder.isPooled(),
        null,
        encoder.numbers());
  }
}
