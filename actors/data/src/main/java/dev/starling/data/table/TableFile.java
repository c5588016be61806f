package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.encoding.ColumnMatch;
import dev.starling.data.table.encoding.LabelGuess;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.MappedCells;
import dev.starling.data.table.encoding.TableColumns;
import dev.starling.data.table.format.Note;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSurvey;
import dev.starling.data.table.survey.TableSurvey;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Opens a table, either inferring its format and column types or reading it with a model's existing
 * schema. The text is parsed once, however often the samples are opened. Used by one thread.
 */
public final class TableFile implements AutoCloseable {
  public static final Set<String> OPTIONS = new TreeSet<>(TableOptions.NAMES);

  static {
    OPTIONS.addAll(LabelGuess.OPTIONS);
  }

  private final TableInput file;

  /** Null until the text is parsed. */
  private Table table;

  private boolean keepsRelating;

  public TableFile(TableInput file) {
    this.file = file;
  }

  /** Also parses the columns that {@link RelatedRows} needs. Call it before opening the samples. */
  public void keepRelatingColumns() {
    keepsRelating = true;
  }

  /**
   * Returns the samples with an inferred schema. They are valid until this file is closed.
   *
   * @param spec may differ from that of an earlier call only in the excluded columns
   * @param notes receives notes on what was inferred and preprocessed
   */
  public SampleFile open(SourceSpec spec, List<String> notes) {
    TableOptions options = TableOptions.of(spec);
    TableFormat format = table == null ? file.format(options, null) : table.format();
    requireColumns(format);
    int target = TableColumns.target(format, options, file.name());
    TableSurvey survey = survey(format, spec, target);
    if (survey.restartUndercounted()) {
      table.forEachBlock(survey::add);
    }
    TableSamples samples = infer(table, survey, spec, notes);
    noteMissingValues(
        table, survey, samples.encoders(), survey.column(target).rows() - samples.size(), notes);
    return samples;
  }

  /** Infers the features and classes from a survey, which may cover more rows than the table. */
  static TableSamples infer(Table table, TableSurvey survey, SourceSpec spec, List<String> notes) {
    TableInput file = table.file();
    TableFormat format = table.format();
    TableOptions options = TableOptions.of(spec);
    int target = TableColumns.target(format, options, file.name());
    notes.addAll(Note.lines(table.notes()));
    if (options.target().isEmpty()) {
      notes.add(
          "%s is the target (choose another with --target)".formatted(format.describe(target)));
    }
    long rows = survey.column(target).rows();
    if (rows == 0) {
      throw new DataException(
          file.name() + " has no rows below its header; at least one is needed");
    }
    // A target that the file declares categorical means classification, unless the user says
    // otherwise.
    boolean isDeclared = format.categorical().contains(target) && !spec.has("task");
    Labels labels =
        new LabelGuess(
                file.name(),
                format.describe(target),
                isDeclared ? spec.with("task", "classification") : spec,
                table.numbers(),
                !format.hasOwnMissingMark())
            .of(survey.column(target).texts());
    List<ColumnEncoder> encoders =
        new TableColumns(file.name(), format, survey, options, target, notes).features();
    DataSchema schema =
        TableSamples.unscaled(
            format, encoders, Target.ofClasses(format.nameOf(target), labels.classes()));
    return TableSamples.of(table, encoders, target, labels, schema);
  }

  /** Surveys the table while its text is parsed, and again if that survey has included totals. */
  private TableSurvey survey(TableFormat format, SourceSpec spec, int target) {
    if (table == null) {
      TableOptions options = TableOptions.of(spec);
      List<Integer> without = format.columnsOf(options.without(), file.name());
      boolean stratifiesClasses =
          options.reading().has(ReadingRule.STRATIFIED_SPLIT)
              && spec.option("holdout-by").isEmpty()
              && !spec.option("task").equals("regression");
      TableSurvey survey =
          new TableSurvey(file.name(), file.expectedRows(), format, options, target);
      table =
          Table.parse(
              file,
              format,
              options,
              usedColumns(format, spec, target, column -> !without.contains(column)),
              survey::add,
              rows -> survey.minValues(rows, stratifiesClasses));
      if (table.totals().isEmpty()) {
        return survey.requireWholeRows();
      }
    }
    return table.survey(TableOptions.of(spec), target);
  }

  private void requireColumns(TableFormat format) {
    if (format.columns() < 2) {
      throw new DataException(
          file.name()
              + ": rows have one column; at least a feature and a target are needed"
              + (format.listAdvice().isEmpty()
                  ? ", separated by commas, semicolons, tabs, | or spaces"
                  : format.listAdvice()));
    }
  }

  static void noteMissingValues(
      Table table,
      TableSurvey survey,
      List<ColumnEncoder> encoders,
      long droppedRows,
      List<String> notes) {
    TableOptions options = table.options();
    if (droppedRows > 0) {
      notes.add(
          "%,d %s dropped because of a missing target%s"
              .formatted(
                  droppedRows,
                  droppedRows == 1 ? "row was" : "rows were",
                  options.missing() == TableOptions.Missing.DROP ? " or feature" : ""));
    }
    List<ColumnEncoder> withMissingValues =
        encoders.stream().filter(encoder -> missingValues(survey, encoder) > 0).toList();
    if (!withMissingValues.isEmpty() && options.missing() == TableOptions.Missing.FILL) {
      notes.add(
          (options.embeds()
                      ? "missing values get an embedding of their own: %s"
                      : "missing values are imputed (median for numeric columns, a separate category for "
                          + "categorical ones): %s")
                  .formatted(
                      TableColumns.counted(
                          table.format(),
                          withMissingValues,
                          encoder -> missingValues(survey, encoder)))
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
  public SampleFile like(SourceSpec spec, DataSchema schema) {
    TableOptions options = TableOptions.of(spec);
    TableFormat format =
        table == null ? MappedCells.formatOf(file, options, schema) : table.format();
    ColumnMatch match = ColumnMatch.of(file.name(), format, options, schema);
    int target = match.requireTarget(file.name(), format, schema);
    if (table == null) {
      long[] samples = {0};
      List<ColumnEncoder> needed =
          options.missing() == TableOptions.Missing.DROP ? match.encoders() : List.of();
      Set<Integer> features =
          match.encoders().stream().map(ColumnEncoder::column).collect(Collectors.toSet());
      table =
          Table.parse(
              file,
              format,
              options,
              usedColumns(format, spec, target, features::contains),
              block -> samples[0] += completeRows(block, target, needed),
              rows -> samples[0] * (schema.columns().size() + 1));
    }
    return TableSamples.like(table, match.encoders(), target, schema);
  }

  private static long completeRows(ColumnBlock block, int target, List<ColumnEncoder> needed) {
    ColumnEncoder ofTarget = ColumnEncoder.ofNumbers(target, "", null, null);
    List<ColumnEncoder> all = Stream.concat(Stream.of(ofTarget), needed.stream()).toList();
    return Stream.of(ColumnEncoder.firstMissing(all, block)).filter(Objects::isNull).count();
  }

  /** Selects the features, the target, and the columns by which rows are split or weighted. */
  private IntPredicate usedColumns(
      TableFormat format, SourceSpec spec, int target, IntPredicate isFeature) {
    List<String> named =
        List.of(
            spec.option("by"),
            spec.option("sample-weights"),
            HoldOutColumn.parse(spec.option("holdout-by")).name());
    TableOptions options = TableOptions.of(spec);
    return column ->
        column == target
            || (keepsRelating && RelatedRows.mayRelate(format, options, column))
            || isFeature.test(column)
            || named.contains(format.nameOf(column))
            || named.contains(Integer.toString(column + 1));
  }

  /** Returns the notes on the format; none before the samples are opened. */
  public List<Note> notes() {
    return table == null ? List.of() : table.notes();
  }

  @Override
  public void close() {
    if (table != null) {
      table.close();
    }
  }
}
