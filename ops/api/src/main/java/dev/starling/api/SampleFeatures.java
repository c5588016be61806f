package dev.starling.api;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.table.SampleEncoder;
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
   * @throws IllegalArgumentException naming an unknown column, or a value that does not fit its
   *     column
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
    return SampleEncoder.encode(schema, cells);
  }
}
