package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.RowScaler;
import dev.starling.data.text.NumberText;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.Map;

/**
 * Encodes a sample that a program holds as objects, with the code that encodes the rows of a file.
 * Stateless.
 */
public final class SampleEncoder {
  private static final String SOURCE = "the sample";

  private SampleEncoder() {}

  /**
   * Returns the feature vector, imputed, encoded and scaled according to {@code schema}.
   *
   * @param cells values by column name; an absent column, null and NaN are missing values
   * @throws IllegalArgumentException naming a column whose value it cannot encode
   */
  public static float[] encode(DataSchema schema, Map<String, ?> cells) {
    double[] features = new double[schema.features()];
    NumberText numbers = NumberText.withAnyMinus(false);
    Row row = new Row();
    int at = 0;
    for (FeatureColumn column : schema.columns()) {
      Object cell = cells.get(column.name());
      if (cell instanceof Number number && !column.isCategorical()) {
        encodeNumber(column, number.doubleValue(), features, at);
      } else {
        char[] text = text(column, cell).toCharArray();
        row.handleBegin(1);
        row.handleField(0, text, 0, text.length, false);
        try {
          ColumnEncoder.of(0, column, numbers).encode(SOURCE, row, features, at);
        } catch (DataException invalid) {
          throw new IllegalArgumentException(
              "column %s %s, but was given '%s'"
                  .formatted(column.name(), column.isTime() ? "holds dates" : "is numeric", cell),
              invalid);
        }
      }
      at += column.features();
    }
    return new RowScaler(SOURCE, schema).scaled(features, 1);
  }

  private static void encodeNumber(FeatureColumn column, double value, double[] features, int at) {
    if (column.isTime()) {
      column.time().encode(value, features, at);
    } else {
      features[at] = value;
    }
  }

  private static String text(FeatureColumn column, Object cell) {
    if (cell instanceof ZonedDateTime time && column.isTime()) {
      return time.toInstant().toString();
    }
    String text = cell == null ? FeatureColumn.MISSING : cell.toString();
    if (cell instanceof Number code
        && Double.isFinite(code.doubleValue())
        && !column.categories().contains(text)) {
      // The code 7 is the same category when it arrives as the float 7.0.
      return BigDecimal.valueOf(code.doubleValue()).stripTrailingZeros().toPlainString();
    }
    return text;
  }
}
