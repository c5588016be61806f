package dev.starling.api;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Encodes one sample's cell values as a model's feature vector. */
final class SampleFeatures {
  private SampleFeatures() {}

  /**
   * Returns the feature vector, imputed, one-hot encoded and scaled according to {@code schema}.
   *
   * @throws IllegalArgumentException naming an unknown column, or a numeric column given a
   *     non-numeric value
   */
  static float[] of(DataSchema schema, Map<String, ?> cells) {
    Set<String> unknown = new HashSet<>(cells.keySet());
    schema.columns().forEach(column -> unknown.remove(column.name()));
    if (!unknown.isEmpty()) {
      String columns =
          schema.columns().stream().map(FeatureColumn::name).collect(Collectors.joining(", "));
      throw new IllegalArgumentException(
          "no column " + unknown.iterator().next() + ": the columns are " + columns);
    }
    float[] features = new float[schema.features()];
    int at = 0;
    for (FeatureColumn column : schema.columns()) {
      Object cell = cells.get(column.name());
      if (column.isCategorical()) {
        String word = cell == null ? FeatureColumn.MISSING : cell.toString();
        for (int each = 0; each < column.features(); each++) {
          int held = column.categories().get(each).equals(word) ? 1 : 0;
          features[at++] = column.scales().get(each).apply(held);
        }
      } else {
        features[at++] = column.scales().get(0).apply(number(column, cell));
      }
    }
    return features;
  }

  private static double number(FeatureColumn column, Object cell) {
    if (cell == null || (cell instanceof Number gap && Double.isNaN(gap.doubleValue()))) {
      return column.imputedValue();
    }
    if (cell instanceof Number number) {
      return number.doubleValue();
    }
    throw new IllegalArgumentException(
        "column " + column.name() + " is numeric, but was given '" + cell + "'");
  }
}
