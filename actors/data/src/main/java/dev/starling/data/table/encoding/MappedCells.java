package dev.starling.data.table.encoding;

import dev.starling.data.ColumnMapping;
import dev.starling.data.DataSchema;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableFormatBuilder;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Applies {@link ColumnMapping}s to cells. Stateless. */
public final class MappedCells {
  private static final NumberText WITH_POINT = NumberText.withAnyMinus(false);
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+\\.\\d+");

  private MappedCells() {}

  /**
   * Returns the format of a table whose cells are translated as they are read.
   *
   * @param known the schema that has the mapping; null if one is to be inferred
   */
  public static TableFormat formatOf(TableInput file, TableOptions options, DataSchema known) {
    TableFormat format = file.format(options, known);
    if (known == null) {
      return format;
    }
    Map<Integer, UnaryOperator<Column>> conversions = new HashMap<>(format.conversions());
    for (ColumnMapping mapping : known.mapping().values()) {
      conversions.merge(
          format.names().indexOf(mapping.from()),
          cells -> of(mapping, cells, options.numbers(format), format.decimalComma()),
          (first, second) -> cells -> second.apply(first.apply(cells)));
    }
    conversions.remove(-1);
    return TableFormatBuilder.builder(format).conversions(conversions).build();
  }

  /** Returns the translated cells, which keep their originals. */
  public static Column of(
      ColumnMapping mapping, Column cells, NumberText numbers, boolean decimalComma) {
    return cells.readAs(entry -> of(mapping, cells.text(entry), numbers, decimalComma), numbers);
  }

  /** Returns the translation of a cell whose numbers have a decimal point. */
  public static String of(ColumnMapping mapping, String cell) {
    return of(mapping, cell, WITH_POINT, false);
  }

  /** Returns the translated cell, with numbers in the table's notation. */
  private static String of(
      ColumnMapping mapping, String cell, NumberText numbers, boolean decimalComma) {
    double number = numbers.of(cell);
    if (mapping.missing().stream()
        .anyMatch(each -> each.equals(cell) || WITH_POINT.of(each) == number)) {
      return "";
    }
    String text = mapping.lowercase() ? cell.toLowerCase(Locale.ROOT) : cell;
    String replacement = mapping.values().getOrDefault(cell, mapping.values().get(text));
    if (replacement == null && !Double.isNaN(number)) {
      // pandas writes the code 1 as 1.0 once its column has a missing value.
      replacement =
          Optional.ofNullable(Spelling.of(cell, number, false))
              .map(mapping.values()::get)
              .orElse(null);
    }
    double value = replacement == null ? number : WITH_POINT.of(replacement);
    if (!Double.isNaN(value)
        && (mapping.multiply() != 1 || mapping.divide() != 1 || mapping.add() != 0)) {
      double converted = value * mapping.multiply() / mapping.divide() + mapping.add();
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
