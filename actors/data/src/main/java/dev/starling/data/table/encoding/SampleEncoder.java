package dev.starling.data.table.encoding;

import dev.starling.data.ColumnMapping;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.table.block.Column;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Encodes a sample that a program holds as objects, with the code that encodes the rows of a file.
 * Thread-safe.
 */
public final class SampleEncoder {
  private static final String SOURCE = "the sample";
  private static final Pattern DECIMAL = Pattern.compile("[+-]?\\d+(\\.\\d*)?");

  private static final NumberText NUMBERS = NumberText.withAnyMinus(false);

  private final DataSchema schema;
  private final CompactRows rows;
  private final Map<Integer, ColumnEncoder> encoders = new ConcurrentHashMap<>();

  public SampleEncoder(DataSchema schema) {
    this.schema = schema;
    rows = new CompactRows(schema);
  }

  /**
   * Returns one row, imputed, encoded and scaled.
   *
   * @param cells values by column name; an absent column, null and NaN are missing values
   * @throws IllegalArgumentException naming a column whose value it cannot encode
   */
  public DataSet row(Map<String, ?> cells) {
    SampleBlock sample =
        new SampleBlock(
            new double[1],
            index -> new SampleBlock.Values(new char[1], new double[] {value(index, cells)}));
    return rows.unlabelled(SOURCE, sample, new long[] {1});
  }

  private double value(int index, Map<String, ?> cells) {
    FeatureColumn column = schema.columns().get(index);
    Object cell = cells.get(schema.inputName(column.name()));
    ColumnMapping mapping = schema.mapping().get(column.name());
    if (mapping != null && !(column.isTime() && cell instanceof Number)) {
      cell = MappedCells.of(mapping, NormalCell.of(text(column, cell)));
    }
    if (!column.isCategorical() && (cell == null || cell instanceof Number)) {
      return cell == null ? Double.NaN : ((Number) cell).doubleValue();
    }
    Column text = Column.repeating(text(column, cell), 1, NUMBERS);
    double value =
        encoders
            .computeIfAbsent(
                index, any -> ColumnEncoder.of(0, column, NUMBERS, ReadingVersion.LATEST))
            .value(text, text.codes()[0]);
    if (value == ColumnEncoder.INVALID) {
      throw new IllegalArgumentException(
          "column %s %s, but was given '%s'"
              .formatted(column.name(), column.isTime() ? "holds dates" : "is numeric", cell));
    }
    return value;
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
