package dev.starling.data.schema;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import java.util.List;
import java.util.Map;

/**
 * The preprocessing that all sites apply.
 *
 * @param ranges the declared ranges by column name, which may be the target's
 */
public record AgreedSchema(DataSchema data, Map<String, Range> ranges) {
  public AgreedSchema {
    ranges = Map.copyOf(ranges);
  }

  /** Returns a schema without declared ranges. */
  public static AgreedSchema of(DataSchema data) {
    return new AgreedSchema(data, Map.of());
  }

  public List<String> columnNames() {
    return data.columns().stream().map(FeatureColumn::name).toList();
  }
}
