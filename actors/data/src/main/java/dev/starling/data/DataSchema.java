package dev.starling.data;

import dev.starling.check.Check;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The fitted preprocessing of a data set: its columns, their encoding as features, and the meaning
 * of the target. Fitted on the training set and saved with the model, so that other data are
 * encoded the same way.
 *
 * @param columns the input columns, in feature order
 * @param units the unit of each column of durations, including the target, by name
 * @param mapping by the name of a column or the target, how it is read from a site's own table;
 *     empty except in a personal model
 */
public record DataSchema(
    List<FeatureColumn> columns,
    Target target,
    Map<String, String> units,
    Map<String, ColumnMapping> mapping) {
  /** The units of durations; each is a thousandth of the one before. */
  public static final List<String> UNITS = List.of("s", "ms", "us", "ns");

  /** Matches the names that readers generate for unnamed columns. */
  private static final Pattern NUMBERED = Pattern.compile("((column|feature|pixel) )?\\d+");

  public DataSchema(List<FeatureColumn> columns, Target target) {
    this(columns, target, Map.of());
  }

  public DataSchema(List<FeatureColumn> columns, Target target, Map<String, String> units) {
    this(columns, target, units, Map.of());
  }

  public DataSchema {
    mapping = Collections.unmodifiableMap(new TreeMap<>(mapping));
    if (!units.values().stream().allMatch(unit -> unit != null && UNITS.contains(unit))) {
      throw new IllegalArgumentException("'units' must be among " + UNITS + ", but are " + units);
    }
    units = Collections.unmodifiableMap(new TreeMap<>(units));
    Objects.requireNonNull(target, "target");
    columns = columns instanceof NumberedColumns ? columns : List.copyOf(columns);
    Check.argument(
        !columns.isEmpty(), "the data need at least one feature column besides the target");
  }

  /**
   * Returns a schema of purely numeric columns, such as pixels.
   *
   * @param name prefix of the column names, which are numbered from 1
   */
  public static DataSchema ofNumbers(String name, int features, Scale scale, Target target) {
    return new DataSchema(
        IntStream.rangeClosed(1, features)
            .mapToObj(i -> FeatureColumn.ofNumbers(name + " " + i, scale.mean(), scale))
            .toList(),
        target);
  }

  /**
   * Returns true if the columns have real names, false if they are only numbered, as pixels are.
   */
  public boolean isNamed() {
    return !(columns instanceof NumberedColumns)
        && !columns.stream().allMatch(column -> NUMBERED.matcher(column.name()).matches());
  }

  /** Returns a copy with those of a site's mappings that concern its columns or its target. */
  public DataSchema withMapping(Map<String, ColumnMapping> ofSite) {
    Map<String, ColumnMapping> used = new TreeMap<>(ofSite);
    used.keySet()
        .removeIf(name ->
            !name.equals(target.name())
                && columns.stream().noneMatch(column -> column.name().equals(name)));
    return new DataSchema(columns, target, units, used);
  }

  /** Returns the name that a column or the target has in the tables that are read. */
  public String inputName(String name) {
    return mapping.containsKey(name) ? mapping.get(name).from() : name;
  }

  /** Returns the {@link #inputName} of each column. */
  public List<String> inputNames() {
    return columns.stream().map(column -> inputName(column.name())).toList();
  }

  /** Returns the scales of all features, in order. */
  public List<Scale> scales() {
    return columns instanceof NumberedColumns numbered
        ? numbered.scales()
        : columns.stream().flatMap(column -> column.scales().stream()).toList();
  }

  /** Returns a copy with the given scales, one per feature. */
  public DataSchema scaled(List<Scale> scales, Scale ofTarget) {
    List<FeatureColumn> scaled = new ArrayList<>();
    int first = 0;
    for (FeatureColumn column : columns) {
      int end = first + column.features();
      scaled.add(column.withScales(scales.subList(first, end)));
      first = end;
    }
    return new DataSchema(
        scaled, new Target(target.name(), target.classes(), ofTarget), units, mapping);
  }

  /** Returns the number of model inputs, after one-hot encoding. */
  public int features() {
    return columns instanceof NumberedColumns
        ? columns.size()
        : columns.stream().mapToInt(FeatureColumn::features).sum();
  }

  /** Returns the index of each column's first feature. */
  public int[] firstFeatures() {
    int[] firsts = new int[columns.size()];
    for (int i = 1; i < firsts.length; i++) {
      firsts[i] = firsts[i - 1] + columns.get(i - 1).features();
    }
    return firsts;
  }

  /** Returns the indices of the columns that hold numbers or times. */
  public int[] numericColumns() {
    return IntStream.range(0, columns.size())
        .filter(i -> !columns.get(i).isCategorical())
        .toArray();
  }

  /**
   * Returns a copy in which the first feature of each column of numbers or times has another scale.
   *
   * @param ofColumn gives the scale for a column's index
   * @param ofTarget is ignored for classification
   */
  public DataSchema rescaled(IntFunction<Scale> ofColumn, Scale ofTarget) {
    List<FeatureColumn> scaled = new ArrayList<>(columns);
    for (int index : numericColumns()) {
      List<Scale> scales = new ArrayList<>(columns.get(index).scales());
      scales.set(0, ofColumn.apply(index));
      scaled.set(index, columns.get(index).withScales(scales));
    }
    return new DataSchema(
        scaled,
        target.isNumber() ? Target.ofNumber(target.name(), ofTarget) : target,
        units,
        mapping);
  }

  /** Returns the categorical columns, in their order. */
  public List<FeatureColumn> categoricalColumns() {
    return columns instanceof NumberedColumns
        ? List.of()
        : columns.stream().filter(FeatureColumn::isCategorical).toList();
  }
}
