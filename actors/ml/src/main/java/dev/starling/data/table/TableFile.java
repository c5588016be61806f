package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.Scale;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Opens a table, either inferring its format and column types or reading it with a model's existing
 * schema.
 */
public final class TableFile {
  public static final Set<String> OPTIONS = new TreeSet<>(TableOptions.NAMES);

  static {
    OPTIONS.addAll(LabelGuess.OPTIONS);
  }

  private TableFile() {}

  /**
   * Opens a table and infers its schema.
   *
   * @param notes receives notes on what was inferred and preprocessed
   */
  public static SampleFile open(TextFile file, SourceSpec spec, List<String> notes) {
    return open(file, spec, Set.of(), notes);
  }

  /**
   * Opens a table that was joined from files which may declare their columns' types.
   *
   * @param categorical names of the columns that those files declare categorical
   */
  public static SampleFile open(
      TextFile file, SourceSpec spec, Set<String> categorical, List<String> notes) {
    TableOptions options = TableOptions.of(spec);
    TableFormat format =
        TotalRows.marked(file, TableFormatGuess.of(file, options), options)
            .withCategorical(categorical);
    notes.addAll(format.warnings());
    requireColumns(file, format);
    int target = TableColumns.target(format, options, file.name());
    if (options.target().isEmpty()) {
      notes.add(
          "%s is the target (choose another with --target)".formatted(format.describe(target)));
    }
    TableSurvey survey = TableSurvey.of(file, format, target, options);
    if (survey.column(target).rows() == 0) {
      throw new DataException(
          file.name() + " has no rows below its header; at least one is needed");
    }
    NumberText numbers = options.numbers(format);
    Labels labels =
        new LabelGuess(
                file.name(),
                format.describe(target),
                withDeclaredTask(spec, format, target),
                numbers)
            .of(survey.column(target).texts());
    List<ColumnEncoder> encoders = TableColumns.features(survey, options, target, notes);
    TableSamples samples =
        new TableSamples(
            file,
            format,
            options,
            encoders,
            target,
            labels,
            TableSamples.unscaled(
                encoders, new Target(format.nameOf(target), labels.classes(), Scale.NONE)),
            options.missing() == TableOptions.Missing.DROP
                ? TableSamples.UNCOUNTED
                : survey.column(target).rows() - labels.missing(survey.column(target)));
    noteMissingValues(
        survey, encoders, options, survey.column(target).rows() - samples.size(), notes);
    return samples;
  }

  /** Selects classification if the file declares the target categorical and the user is silent. */
  private static SourceSpec withDeclaredTask(SourceSpec spec, TableFormat format, int target) {
    Map<String, String> options = new LinkedHashMap<>(spec.options());
    if (format.categorical().contains(target)) {
      options.putIfAbsent("task", "classification");
    }
    return new SourceSpec(spec.text(), spec.kind(), spec.argument(), options);
  }

  private static void requireColumns(TextFile file, TableFormat format) {
    if (format.columns() < 2) {
      throw new DataException(
          ("%s: rows have one column; at least a feature and a target are needed, separated "
                      + "by commas,")
                  .formatted(file.name())
              + " semicolons, tabs, | or spaces");
    }
  }

  private static void noteMissingValues(
      TableSurvey survey,
      List<ColumnEncoder> encoders,
      TableOptions options,
      long leftOut,
      List<String> notes) {
    if (leftOut > 0) {
      notes.add(
          "%,d %s dropped because of a missing target%s"
              .formatted(
                  leftOut,
                  leftOut == 1 ? "row was" : "rows were",
                  options.missing() == TableOptions.Missing.DROP ? " or feature" : ""));
    }
    List<ColumnEncoder> withMissingValues =
        encoders.stream().filter(encoder -> missingValues(survey, encoder) > 0).toList();
    if (!withMissingValues.isEmpty() && options.missing() == TableOptions.Missing.FILL) {
      notes.add(
          ("missing values are imputed (median for numeric columns, a separate category for "
                      + "categorical ones): %s")
                  .formatted(
                      TableColumns.counted(
                          survey, withMissingValues, encoder -> missingValues(survey, encoder)))
              + " (override with --missing drop or refuse)");
    }
  }

  private static long missingValues(TableSurvey survey, ColumnEncoder encoder) {
    ColumnSurvey cells = survey.column(encoder.column());
    return encoder.categories() == null ? cells.missingUnlessCategorical() : cells.emptyCells();
  }

  /**
   * Opens a table with an existing {@code schema}. Columns are matched by name, in any order, and
   * extra columns are ignored. Unnamed columns must match in number and order.
   *
   * @throws DataException if a column that the model needs is missing, or a label is not one of the
   *     model's classes
   */
  public static SampleFile like(TextFile file, SourceSpec spec, DataSchema schema) {
    TableOptions options = TableOptions.of(spec);
    TableFormat format =
        TotalRows.marked(file, TableFormatGuess.of(file, options, schema), options);
    ColumnMatch match = ColumnMatch.of(file.name(), format, options, schema);
    NumberText numbers = options.numbers(format);
    int target = match.target();
    if (target < 0) {
      throw ShareableText.attach(
          new DataException(
              "%s lacks the target column '%s'; specify it with --target"
                  .formatted(file.name(), schema.target().name())),
          "the table lacks the run's target column; its name must match exactly");
    }
    String name = format.describe(target);
    Labels labels =
        schema.target().isNumber()
            ? Labels.ofNumbers(file.name(), name, numbers)
            : Labels.known(file.name(), name, schema.target().classes(), numbers);
    return new TableSamples(
        file, format, options, match.encoders(), target, labels, schema, TableSamples.UNCOUNTED);
  }
}
