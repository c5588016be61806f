package dev.starling.data.table;

import dev.starling.data.table.encoding.Labels;
import dev.starling.data.text.NumberText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Translates one column of a table into agreed terms. A cell is tested against {@code missing},
 * then looked up in {@code values}, and a number x then becomes x · multiply / divide + add.
 *
 * @param from the column's name in the table
 * @param missing cells that stand for a missing value; numbers match in any notation
 * @param isLowercased whether text is converted to lower case; {@code values} matches either form
 * @param values replacements of whole cells
 */
public record ColumnMapping(
    String from,
    List<String> missing,
    boolean isLowercased,
    Map<String, String> values,
    double multiply,
    double divide,
    double add) {
  private static final NumberText WITH_POINT = NumberText.withAnyMinus(false);
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+\\.\\d+");

  public ColumnMapping {
    missing = List.copyOf(missing);
    values = Map.copyOf(values);
  }

  /** Returns the translated cell, with numbers in the table's notation. */
  String apply(String cell, NumberText numbers, boolean decimalComma) {
    double number = numbers.of(cell);
    if (missing.stream().anyMatch(each -> each.equals(cell) || WITH_POINT.of(each) == number)) {
      return "";
    }
    String text = isLowercased ? cell.toLowerCase(Locale.ROOT) : cell;
    String replacement = values.getOrDefault(cell, values.get(text));
    double value = replacement == null ? number : WITH_POINT.of(replacement);
    if (!Double.isNaN(value) && (multiply != 1 || divide != 1 || add != 0)) {
      double converted = value * multiply / divide + add;
      // The encoder refuses the text of an overflow, and names the row.
      replacement = Double.isFinite(converted) ? Labels.nameOf(converted) : "overflow";
    }
    if (replacement == null) {
      return text;
    }
    return decimalComma && DECIMAL.matcher(replacement).matches()
        ? replacement.replace('.', ',')
        : replacement;
  }
}
