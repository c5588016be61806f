package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.ReadingVersion;
import dev.starling.data.preprocessing.RowScaler;
import dev.starling.data.text.NumberText;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Encodes a sample that a program holds as objects, with the code that encodes the rows of a file.
 * Stateless.
 */
public final class SampleEncoder {
  private static final String SOURCE = "the sample";
  private static final Pattern DECIMAL = Pattern.compile("[+-]?\\d+(\\.\\d*)?");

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
        row.set(1, List.of(text(column, cell)));
        try {
          ColumnEncoder.of(0, column, numbers, ReadingVersion.LATEST)
              .encode(SOURCE, row, features, at);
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
      return category(column, code);
    }
    return text;
  }

  /** Returns the category that equals {@code code} as a number, such as 7, 7.0 or 007 for 7. */
  private static String category(FeatureColumn column, Number code) {
    // The text is exact, whereas a double rounds a long and lengthens the float 0.1.
    BigDecimal value =
        DECIMAL.matcher(code.toString()).matches()
            ? new BigDecimal(code.toString())
            : BigDecimal.valueOf(code.doubleValue());
    String plain = value.stripTrailingZeros().toPlainString();
    if (column.categories().contains(plain)) {
      return plain;
    }
    List<String> equal =
        column.categories().stream()
            .filter(name -> DECIMAL.matcher(name).matches())
            .filter(name -> new BigDecimal(name).compareTo(value) == 0)
            .toList();
    if (equal.size() > 1) {
      throw new IllegalArgumentException(
          "column %s has several categories that equal %s: pass one of %s as text"
              .formatted(column.name(), code, String.join(", ", equal)));
    }
    return equal.isEmpty() ? plain : equal.get(0);
  }
}
