package dev.starling.data.preprocessing;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import java.util.List;

/**
 * Imputes missing values and scales the features of single rows according to a model's schema. Used
 * by one thread.
 */
public final class RowScaler {
  private final String file;
  private final List<FeatureColumn> columns;
  private final float[] scaled;

  /**
   * @param file file name for error messages
   */
  public RowScaler(String file, DataSchema schema) {
    this.file = file;
    columns = schema.columns();
    scaled = new float[schema.features()];
  }

  /**
   * @param features in their columns' units; NaN for a missing value
   * @return an array that is reused for every row
   */
  public float[] scaled(double[] features, long line) {
    int at = 0;
    for (FeatureColumn column : columns) {
      for (Scale scale : column.scales()) {
        double value = Double.isNaN(features[at]) ? column.imputedValue() : features[at];
        scaled[at++] = scaled(column, scale, value, line);
      }
    }
    return scaled;
  }

  /** Scales one value of a schema in which every column is one feature. */
  public float scaled(int feature, double value, long line) {
    FeatureColumn column = columns.get(feature);
    return scaled(column, column.scales().get(0), value, line);
  }

  private float scaled(FeatureColumn column, Scale scale, double value, long line) {
    float result = scale.apply(value);
    if (!Float.isFinite(result)) {
      throw new DataException(
          "%s: row %d, %s has the value %s, which exceeds the float32 range after scaling"
              .formatted(file, line, column.name(), value));
    }
    return result;
  }
}
