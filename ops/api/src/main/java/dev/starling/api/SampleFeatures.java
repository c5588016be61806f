package dev.starling.api;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.table.encoding.SampleEncoder;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Encodes one sample's cell values as a model's feature vector. */
final class SampleFeatures {
  private final DataSchema schema;
  private final SampleEncoder encoder;

  SampleFeatures(DataSchema schema) {
    this.schema = schema;
    encoder = new SampleEncoder(schema);
  }

  /**
   * Returns one row, imputed, encoded and scaled.
   *
   * @throws IllegalArgumentException naming an unknown column, or a value that does not fit its
   *     column
   */
  DataSet of(Map<String, ?> cells) {
    Set<String> unknown = new HashSet<>(cells.keySet());
    schema.columns().forEach(column -> unknown.remove(column.name()));
    if (!unknown.isEmpty()) {
      String columns =
          schema.columns().stream().map(FeatureColumn::name).collect(Collectors.joining(", "));
      throw new IllegalArgumentException(
          "no column " + unknown.iterator().next() + ": the columns are " + columns);
    }
    return encoder.row(cells);
  }
}
