package dev.starling.data;

import java.util.List;
import java.util.Objects;

/**
 * The encoding of a table column as model features: one feature for a numeric column, or a one-hot
 * vector for a categorical column. Every feature has a scale.
 *
 * @param name the name in the table's header, or a generated one such as "column 3"
 * @param categories the categories in feature order; empty for a numeric column. {@link #MISSING}
 *     is the category of missing values, if training saw any. An unknown category is encoded as all
 *     zeros.
 * @param imputedValue the value imputed for a missing number, in the column's unit; unused for a
 *     categorical column
 * @param scales one per feature, in order
 */
public record FeatureColumn(
    String name, List<String> categories, double imputedValue, List<Scale> scales) {
  /** The category of missing values. */
  public static final String MISSING = "";

  public FeatureColumn {
    Objects.requireNonNull(name, "name");
    categories = List.copyOf(categories);
    scales = List.copyOf(scales);
    int wanted = categories.isEmpty() ? 1 : categories.size();
    if (scales.size() != wanted) {
      throw new IllegalArgumentException(
          "column '" + name + "' has " + wanted + " features and " + scales.size() + " scales");
    }
  }

  /** Creates a numeric column. */
  public static FeatureColumn ofNumbers(String name, double imputedValue, Scale scale) {
    return new FeatureColumn(name, List.of(), imputedValue, List.of(scale));
  }

  /** Returns the number of features that encode this column. */
  public int features() {
    return scales.size();
  }

  public boolean isCategorical() {
    return !categories.isEmpty();
  }
}
