package dev.starling.data.schema;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A schema proposed from one table, for people to edit and agree on. With k the least number of
 * rows, it lists only categories of k persons or more. A range runs from the 5th to the 95th
 * percentile, or from the k-th smallest to the k-th largest value if that is narrower, and is
 * rounded outwards. It therefore says nothing about the k − 1 most extreme values at either end.
 *
 * @param notes what the user should check, one line each
 */
public record SchemaDraft(AgreedSchema schema, List<String> notes) {
  /** One value in this many lies beyond each end of a range. */
  private static final int VALUES_PER_TAIL = 20;

  private static final String SITE = "";

  public SchemaDraft {
    notes = List.copyOf(notes);
  }

  /**
   * Proposes a schema. The parameters are those of {@link SiteTables#statistics} and {@link
   * SchemaMerge#merge}.
   *
   * @throws DataException if the table is invalid, or has no usable feature or target
   */
  public static SchemaDraft of(
      Path table,
      SiteMapping mapping,
      String target,
      SiteColumns rules,
      Set<String> categorical,
      String task) {
    int minRows = rules.minCount();
    SiteTables.Survey survey =
        new SiteTables(table, Optional.empty(), mapping).survey(target, rules, categorical);
    List<ColumnValues> values = survey.values();
    DataSchema merged = merged(table, survey.statistics(), task);
    Map<String, FeatureColumn> byName = new HashMap<>();
    merged.columns().forEach(column -> byName.put(column.name(), column));
    List<String> notes = new ArrayList<>(survey.statistics().warnings());
    Map<String, Range> ranges = new HashMap<>();
    List<FeatureColumn> columns = new ArrayList<>();
    for (ColumnValues each : values.subList(0, values.size() - 1)) {
      FeatureColumn column = byName.get(each.column().name());
      if (column == null) {
        notes.add(
            "column '%s' has no category with %d rows or more, and is left out"
                .formatted(each.column().name(), minRows));
      } else if (column.isCategorical()) {
        noteRare(each, column.categories(), "they count as unknown", notes);
        columns.add(column);
      } else {
        Range range = range(each, minRows, notes);
        ranges.put(column.name(), range);
        columns.add(
            column
                .withScales(SchemaJson.defaultScales(column.features(), range))
                .withImputedValue(range.scale().mean()));
      }
    }
    ColumnValues labels = values.getLast();
    Target agreed = merged.target();
    if (agreed.isNumber()) {
      ranges.put(target, range(labels, minRows, notes));
      agreed = Target.ofNumber(target, ranges.get(target).scale());
    } else {
      noteRare(labels, agreed.classes(), "add them to 'classes', or their rows are refused", notes);
    }
    return new SchemaDraft(new AgreedSchema(new DataSchema(columns, agreed), ranges), notes);
  }

  private static DataSchema merged(Path table, SiteStatistics statistics, String task) {
    try {
      return SchemaMerge.merge(Collections.singletonMap(SITE, statistics), task).schema().data();
    } catch (IllegalArgumentException error) {
      throw new DataException(
          "%s: %s (--min-rows is %d)".formatted(table, error.getMessage(), statistics.minRows()),
          error);
    }
  }

  private static void noteRare(
      ColumnValues values, List<String> listed, String consequence, List<String> notes) {
    if (values.labels().count(listed) < values.summary().count()) {
      notes.add(
          "column '%s' has rare values that the schema does not list; %s"
              .formatted(values.column().name(), consequence));
    }
  }

  private static Range range(ColumnValues values, int minRows, List<String> notes) {
    long count = values.summary().count();
    for (long tail : new long[] {Math.max(minRows - 1, count / VALUES_PER_TAIL), minRows - 1}) {
      if (count >= 2L * minRows && values.ranked(tail) < values.ranked(count - 1 - tail)) {
        return Range.around(values.ranked(tail), values.ranked(count - 1 - tail));
      }
    }
    notes.add(
        "column '%s' has too few different values to give a range; enter the range by hand"
            .formatted(values.column().name()));
    double median = count >= 3L * minRows ? values.ranked(count / 2) : 0;
    return Range.around(median, median);
  }
}
