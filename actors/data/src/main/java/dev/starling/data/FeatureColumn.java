package dev.starling.data;

import java.util.List;
import java.util.Objects;

/**
 * The encoding of a table column as model features: one feature for a numeric column, a one-hot
 * vector for a categorical column, or {@link TimeFeatures}. Every feature has a scale.
 *
 * @param name the name in the table's header, or a generated one such as "column 3"
 * @param categories the categories in feature order; empty unless the column is categorical. {@link
 *     #MISSING} is the category of missing values, if training saw any.
 * @param imputedValue the value imputed for a missing number or time, in the column's unit; unused
 *     for a categorical column
 * @param scales one per feature, in order
 * @param isPooled whether one more feature, the last, stands for all values that are not among the
 *     categories; otherwise such a value is encoded as all zeros
 * @param time null unless the column holds dates or timestamps
 * @param ignoresCase whether a text is a category in any letter case
 */
public record FeatureColumn(
    String name,
    List<String> categories,
    double imputedValue,
    List<Scale> scales,
    boolean isPooled,
    TimeFeatures time,
    boolean ignoresCase) {
  /** The category of missing values. */
  public static final String MISSING = "";

  public FeatureColumn {
    Objects.requireNonNull(name, "name");
    categories = List.copyOf(categories);
    scales = List.copyOf(scales);
    if (categories.isEmpty() ? isPooled : time != null) {
      throw new IllegalArgumentException(
          "column '" + name + "' must be either numeric, categorical or a time");
    }
    int wanted = time != null ? time.size() : Math.max(1, categories.size()) + (isPooled ? 1 : 0);
    if (scales.size() != wanted) {
      throw new IllegalArgumentException(
          "column '" + name + "' has " + wanted + " features and " + scales.size() + " scales");
    }
  }

  /** Creates a column whose categories must match exactly. */
  public FeatureColumn(
      String name,
      List<String> categories,
      double imputedValue,
      List<Scale> scales,
      boolean isPooled,
      TimeFeatures time) {
    this(name, categories, imputedValue, scales, isPooled, time, false);
  }

  /** Creates a numeric column, or a categorical one without pooling. */
  public FeatureColumn(
      String name, List<String> categories, double imputedValue, List<Scale> scales) {
    this(name, categories, imputedValue, scales, false, null);
  }

  public static FeatureColumn ofNumbers(String name, double imputedValue, Scale scale) {
    return new FeatureColumn(name, List.of(), imputedValue, List.of(scale));
  }

  public FeatureColumn withScales(List<Scale> newScales) {
    return new FeatureColumn(
        name, categories, imputedValue, newScales, isPooled, time, ignoresCase);
  }

  public FeatureColumn withImputedValue(double value) {
    return new FeatureColumn(name, categories, value, scales, isPooled, time, ignoresCase);
  }

  public int features() {
    return scales.size();
  }

  public boolean isCategorical() {
    return !categories.isEmpty();
  }

  public boolean isTime() {
    return time != null;
  }
}
