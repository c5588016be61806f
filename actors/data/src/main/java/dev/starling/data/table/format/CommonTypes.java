package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.table.block.Column;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import dev.starling.data.text.TextFile;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes a value mean the same in all files of a table. A column that the files store in different
 * types gets one {@link Spelling}. Durations get the unit of the model, or else the finest of the
 * files. Other columns stay as they are. Stateless.
 *
 * <p>The types of a text file are inferred from its first {@value #SAMPLED_ROWS} rows.
 */
public final class CommonTypes {
  /** The storage of a list or map; see {@link ParquetFile#storageOf} for others. */
  static final String LIST = "list";

  /** The storage of a text's column that has no one type, and in which 7 and 7.0 may differ. */
  private static final String TEXT = "text";

  private static final int SAMPLED_ROWS = 100;

  private CommonTypes() {}

  /**
   * Returns the format of each input, with its conversions and the storage of the whole table.
   *
   * @param known the schema under which the table is read; null if one is to be inferred
   * @param ownFormat is called once for each index, in order
   */
  public static List<TableFormat> formats(
      List<TableInput> inputs,
      TableOptions options,
      DataSchema known,
      IntFunction<TableFormat> ownFormat) {
    ParquetInput.prepare(
        inputs.stream()
            .filter(ParquetInput.class::isInstance)
            .map(ParquetInput.class::cast)
            .toList(),
        options,
        known);
    List<TableFormat> formats = IntStream.range(0, inputs.size()).mapToObj(ownFormat).toList();
    if (!options.reading().has(ReadingRule.STORED_TYPES)) {
      return formats;
    }
    Map<String, Set<String>> stored = new TreeMap<>();
    Set<String> startEmpty = new HashSet<>();
    for (int i = 0; i < inputs.size(); i++) {
      TableFormat own = formats.get(i);
      Map<String, String> storage = inputs.get(i).storage(own);
      storage.forEach(
          (name, type) -> stored.computeIfAbsent(name, any -> new TreeSet<>()).add(type));
      if (own.isDelimited()) {
        IntStream.range(0, own.columns())
            .mapToObj(own::nameOf)
            .filter(name -> !storage.containsKey(name))
            .forEach(startEmpty::add);
      }
    }
    // pandas writes integers as floats in a file where some are missing.
    startEmpty.stream()
        .map(stored::get)
        .filter(Set.of("integer")::equals)
        .forEach(types -> types.add("float"));
    List<FeatureColumn> features = known == null ? List.of() : known.columns();
    Set<String> mixed =
        stored.keySet().stream()
            .filter(name -> differ(stored.get(name)))
            .collect(Collectors.toCollection(HashSet::new));
    features.stream()
        .filter(column -> mixed.contains(column.name()) && needsStoredCells(column))
        .forEach(column -> mixed.remove(column.name()));
    Map<String, String> common = new HashMap<>();
    List<Note> notes = new ArrayList<>();
    stored.forEach((name, types) -> {
      String type = Collections.max(types, Comparator.comparingInt(DataSchema.UNITS::indexOf));
      if (known != null && DataSchema.UNITS.contains(type)) {
        if (features.stream().anyMatch(column -> column.name().equals(name))
            && !known.units().containsKey(name)) {
          notes.add(
              Note.warning(
                  "column '%s' holds durations in %s, and the model records no unit; check that it was trained on the same"
                      .formatted(name, type)));
        }
        type = known.units().getOrDefault(name, type);
      }
      common.put(name, type);
    });
    IntStream.range(0, inputs.size())
        .filter(i -> inputs.get(i) instanceof ParquetInput)
        .boxed()
        .flatMap(i -> assumedUnits(formats.get(i), known))
        .distinct()
        .forEach(notes::add);
    return formats.stream()
        .map(own ->
            TableFormatBuilder.builder(own.withNotes(notes))
                .storage(common)
                .conversions(conversions(own, stored, common, mixed, options.numbers(own)))
                .build())
        .toList();
  }

  /**
   * Returns a warning for each of a model's durations that a file stores as plain numbers.
   *
   * @param known null without a model
   */
  static Stream<Note> assumedUnits(TableFormat file, DataSchema known) {
    Map<String, String> units = known == null ? Map.of() : known.units();
    return file.names().stream()
        .filter(name ->
            units.containsKey(name)
                && !DataSchema.UNITS.contains(file.storage().getOrDefault(name, "")))
        .map(name ->
            Note.warning(
                "column '%s' has no unit, and is read as durations in %s, as in training"
                    .formatted(name, units.get(name))));
  }

  /** Returns whether a model tells 7 from 7.0, or has fractions, which match only if typed. */
  private static boolean needsStoredCells(FeatureColumn column) {
    return Spelling.indicesOf(column.categories()).entrySet().stream()
        .anyMatch(each -> each.getValue() < 0 || each.getKey().contains("."));
  }

  private static Map<Integer, UnaryOperator<Column>> conversions(
      TableFormat own,
      Map<String, Set<String>> stored,
      Map<String, String> common,
      Set<String> mixed,
      NumberText numbers) {
    Map<Integer, UnaryOperator<Column>> conversions = new HashMap<>();
    for (int column = 0; column < own.columns(); column++) {
      String name = own.nameOf(column);
      Set<String> types = stored.getOrDefault(name, Set.of());
      int unit = DataSchema.UNITS.indexOf(own.storage().getOrDefault(name, ""));
      int digits = unit < 0 ? 0 : 3 * (DataSchema.UNITS.indexOf(common.get(name)) - unit);
      if (digits != 0) {
        // Cells in several units are of no use in the output of predict.
        conversions.put(
            column,
            types.size() > 1
                ? cells -> cells.mapped(cell -> shifted(cell, digits), numbers)
                : cells -> cells.readAs(entry -> shifted(cells.text(entry), digits), numbers));
      } else if (unit < 0 && mixed.contains(name)) {
        conversions.put(column, cells -> respelled(cells, numbers));
      }
    }
    return conversions;
  }

  private static String shifted(String cell, int digits) {
    return cell.isEmpty()
        ? cell
        : new BigDecimal(cell).movePointRight(digits).stripTrailingZeros().toPlainString();
  }

  static Column respelled(Column cells, NumberText numbers) {
    return cells.readAs(
        entry -> Objects.requireNonNullElseGet(cells.spelling(entry), () -> cells.text(entry)),
        numbers);
  }

  static boolean differ(Set<String> types) {
    return types.size() > 1 && !types.contains(TEXT);
  }

  /** Infers the type from which each column of a text was written. */
  static Map<String, String> ofText(TextFile file, TableFormat format) {
    List<List<String>> rows;
    try {
      rows = format.rowsIn(file, format.skippedRows() + (format.hasHeader() ? 1 : 0), SAMPLED_ROWS);
    } catch (DataException reportedWithTheRows) {
      return Map.of();
    }
    Map<String, String> storage = new HashMap<>();
    IntStream.range(0, format.columns())
        .forEach(i ->
            typesOf(
                    rows.stream().filter(row -> i < row.size()).map(row -> row.get(i)),
                    new NumberText(format.decimalComma()))
                .forEach(type -> storage.merge(format.nameOf(i), type, (one, other) -> TEXT)));
    return Collections.unmodifiableMap(storage);
  }

  static Set<String> typesOf(Stream<String> cells, NumberText numbers) {
    return cells
        .filter(cell -> !NumberText.isMissing(cell) && !cell.equals(Spelling.HIVE_NULL))
        .map(cell -> typeOf(cell, numbers))
        .collect(Collectors.toSet());
  }

  private static String typeOf(String cell, NumberText numbers) {
    if (!Double.isNaN(NumberText.parseBoolean(cell))) {
      return cell.endsWith("E")
          ? "TRUE"
          : Character.isUpperCase(cell.charAt(0)) ? "BOOLEAN" : "true";
    }
    return Double.isNaN(numbers.of(cell))
        ? TEXT
        : cell.contains(numbers.hasDecimalComma() ? "," : ".") ? "float" : "integer";
  }
}
