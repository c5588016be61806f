package dev.starling.data.schema;

import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.survey.ColumnSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares a site's columns with the agreed schema. A warning holds no value. Stateless.
 *
 * <p>The check warns of a column that is absent, constant or mostly missing; whose categories are
 * mostly unknown, or differ from the schema's in upper and lower case; or whose numbers are far
 * from the schema's range. A run also warns of numbers that are far from those of the other sites.
 * An absent column is imputed.
 */
final class SchemaCheck {
  /** Without a declared range, a value this many deviations from the mean is out of range. */
  private static final double DEVIATIONS = 3;

  /** A deviation below this share of a declared range suggests a larger unit. */
  private static final double LEAST_SPREAD = 1.0 / 50;

  private SchemaCheck() {}

  /**
   * Returns at most one warning per column.
   *
   * @param present the names of the table's columns
   * @param minRows least rows behind a warning about spelling
   */
  static List<String> warnings(
      AgreedSchema schema, List<String> present, List<ColumnValues> columns, int minRows) {
    List<String> warnings = new ArrayList<>();
    for (ColumnValues values : columns) {
      String name = values.column().name();
      // Labels are checked exactly when they are encoded.
      boolean isLabel =
          name.equals(schema.data().target().name()) && !schema.data().target().isNumber();
      Optional<String> problem =
          !present.contains(name)
              ? Optional.of("is absent, and imputed")
              : isLabel
                  ? Optional.of("has only one class").filter(text -> values.isConstant())
                  : problem(values, schema.ranges().get(name), minRows);
      problem.ifPresent(text -> warnings.add("column '%s' %s".formatted(name, text)));
    }
    return warnings;
  }

  private static Optional<String> problem(ColumnValues values, Range range, int minRows) {
    if (hasOtherCase(values, minRows)) {
      return Optional.of(
          "has categories that differ from the schema's in upper and lower case, and count as"
              + " unknown; map them in site.conf");
    }
    ColumnSummary summary = values.summary();
    long known = summary.categories().count(values.column().categories());
    if (values.column().isCategorical() && 2 * known < summary.count()) {
      return Optional.of("has mostly unknown categories; map other spellings in site.conf");
    }
    if (summary.missing() > summary.count()) {
      return Optional.of("has mostly missing values");
    }
    if (values.isConstant()) {
      return Optional.of("is constant");
    }
    if (values.column().isCategorical() || summary.count() == 0) {
      return Optional.empty();
    }
    String advice = values.column().isTime() ? "" : "; if its unit differs, map it in site.conf";
    if (2 * outside(values, range) > summary.count()) {
      return Optional.of("is mostly outside the schema's range" + advice);
    }
    if (range != null
        && summary.moments().scale().deviation() < LEAST_SPREAD * (range.high() - range.low())) {
      return Optional.of("varies far less than the schema's range" + advice);
    }
    return Optional.empty();
  }

  private static long outside(ColumnValues values, Range range) {
    if (range != null) {
      return values.countOutside(range.low(), range.high());
    }
    Scale scale = values.column().scales().get(0);
    return scale.deviation() == 0
        ? 0
        : values.countOutside(scale.undo(-DEVIATIONS), scale.undo(DEVIATIONS));
  }

  /** Returns whether at least {@code minRows} cells are unknown only because of their case. */
  static boolean hasOtherCase(ColumnValues values, int minRows) {
    FeatureColumn column = values.column();
    Set<String> known = Set.copyOf(column.categories());
    Set<String> folded = known.stream().map(SchemaCheck::folded).collect(Collectors.toSet());
    CategoryIndex counted = values.summary().categories();
    return counted.count(
            counted.categories().stream()
                .filter(each -> !known.contains(each) && folded.contains(folded(each)))
                .toList())
        >= minRows;
  }

  static String folded(String category) {
    return category.toLowerCase(Locale.ROOT);
  }
}
