package dev.starling.data.table.encoding;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.table.format.ColumnNames;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Maps the columns of a model's schema to their positions in another table.
 *
 * @param encoders one per column of the schema, in schema order
 * @param target zero-based position of the target column; −1 if the table lacks it
 */
public record ColumnMatch(List<ColumnEncoder> encoders, int target) {

  /**
   * Matches columns by name, in any order. If either side has no names, the columns must be at the
   * same positions, or the table must have exactly the model's columns, in order.
   *
   * @throws DataException naming any missing column
   */
  public static ColumnMatch of(
      String file, TableFormat format, TableOptions options, DataSchema schema) {
    List<String> wanted = ColumnNames.unique(schema.inputNames());
    boolean isNamed =
        format.hasHeader() && (schema.isNamed() || sharesLabels(format, wanted, schema));
    List<Integer> own = withoutIndex(format).boxed().toList();
    boolean isBare = !isNamed && own.size() == wanted.size();
    int target =
        !options.target().isEmpty()
            ? format.columnOf(options.target(), file)
            : isBare ? -1 : place(schema.inputName(schema.target().name()), format, isNamed);
    List<Integer> places =
        isBare ? own : wanted.stream().map(name -> place(name, format, isNamed)).toList();
    if (!isNamed && !isBare && !wanted.stream().allMatch(ColumnMatch::isPlain)) {
      // Only one side has names: match by position, with the target last by default.
      target = target < 0 ? format.lastColumn() : target;
      places = others(format, options, file, target);
      requireAsMany(file, places.size(), wanted.size());
    }
    requireAll(file, format, wanted, places);
    return new ColumnMatch(encoders(schema, places, format, options), target);
  }

  public int requireTarget(String file, TableFormat format, DataSchema schema) {
    if (target < 0) {
      String name = schema.inputName(schema.target().name());
      throw new DataException(
              "%s lacks the target column '%s'; specify it with --target; %s"
                  .formatted(file, name, format.namesNear(name)))
          .sharing("the table lacks the run's target column; its name must match exactly");
    }
    return target;
  }

  /**
   * Returns whether a model's columns have pandas' default labels, 0, 1, 2 and so on, and the table
   * uses them too. A table that lacks some and counts its features anew has only positions.
   */
  private static boolean sharesLabels(TableFormat format, List<String> wanted, DataSchema schema) {
    List<String> names = withoutIndex(format).mapToObj(format::nameOf).toList();
    long features = names.stream().filter(name -> !name.equals(schema.target().name())).count();
    boolean countsAnew =
        features >= wanted.size()
            && IntStream.range(0, wanted.size()).allMatch(i -> names.get(i).equals("" + i));
    return wanted.stream().allMatch(name -> name.matches("\\d+"))
        && (Set.copyOf(names).containsAll(wanted)
            || !(countsAnew || Collections.disjoint(Set.copyOf(names), wanted)));
  }

  private static IntStream withoutIndex(TableFormat format) {
    return IntStream.rangeClosed(0, format.lastColumn())
        .filter(column -> !format.indices().contains(column));
  }

  private static boolean isPlain(String name) {
    return name.matches("column \\d+");
  }

  /** Returns the column's position, or −1 if there is no such column. */
  private static int place(String name, TableFormat format, boolean isNamed) {
    if (isNamed || !isPlain(name)) {
      return format.names().indexOf(name);
    }
    int place = Integer.parseInt(name.substring("column ".length())) - 1;
    return place < format.columns() ? place : -1;
  }

  private static List<Integer> others(
      TableFormat format, TableOptions options, String file, int target) {
    List<Integer> without = format.columnsOf(options.without(), file);
    return withoutIndex(format)
        .filter(column -> column != target && !without.contains(column))
        .boxed()
        .toList();
  }

  private static void requireAsMany(String file, int there, int wanted) {
    if (there != wanted) {
      throw new DataException(
              "%s has %d feature columns, but %d are needed".formatted(file, there, wanted))
          .sharing("the table has %d feature columns, but the run needs %d", there, wanted);
    }
  }

  private static void requireAll(
      String file, TableFormat format, List<String> wanted, List<Integer> places) {
    List<String> lacking =
        IntStream.range(0, wanted.size())
            .filter(i -> i >= places.size() || places.get(i) < 0)
            .mapToObj(wanted::get)
            .toList();
    if (!lacking.isEmpty() || places.size() > wanted.size()) {
      throw new DataException(
              "%s has %s, but the model needs %s"
                  .formatted(
                      file,
                      format.hasHeader()
                          ? "the columns " + ColumnNames.listed(format.names())
                          : (format.lastColumn() + 1) + " unnamed columns",
                      lacking.isEmpty()
                          ? wanted.size() + " feature columns"
                          : ColumnNames.listed(
                                  lacking.stream().map(name -> "'" + name + "'").toList())
                              + "; "
                              + format.namesNear(lacking.get(0))))
          .sharing(
              "the table lacks %d of the run's %d feature columns; names must match exactly",
              lacking.size(), wanted.size());
    }
  }

  private static List<ColumnEncoder> encoders(
      DataSchema schema, List<Integer> places, TableFormat format, TableOptions options) {
    NumberText numbers = NumberText.withAnyMinus(format.decimalComma());
    List<ColumnEncoder> encoders = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      encoders.add(
          ColumnEncoder.of(places.get(i), schema.columns().get(i), numbers, options.reading()));
    }
    return encoders;
  }
}
