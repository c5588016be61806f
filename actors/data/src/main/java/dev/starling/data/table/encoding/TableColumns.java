package dev.starling.data.table.encoding;

import dev.starling.data.DataException;
import dev.starling.data.FeatureColumn;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.table.format.ColumnNames;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSurvey;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.table.survey.TimeSurvey;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextCell;
import dev.starling.data.text.TimeText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Selects and encodes a table's feature columns: numeric columns as they are, categorical ones
 * one-hot, and dates as time features. Empty columns and row indices are dropped with a note.
 */
public final class TableColumns {

  /** Maximum number of columns listed in a message. */
  private static final int MAX_LISTED = 10;

  private final String file;
  private final TableFormat format;
  private final TableSurvey survey;
  private final TableOptions options;
  private final int target;
  private final List<Integer> without;
  private final Set<Integer> kept = new HashSet<>();
  private final Set<Integer> categorical = new HashSet<>();
  private final List<ColumnEncoder> encoders = new ArrayList<>();
  private final List<Integer> rowIndices = new ArrayList<>();
  private final List<String> highCardinality = new ArrayList<>();
  private final List<String> notes;

  /**
   * @param notes receives notes on the preprocessing
   */
  public TableColumns(
      String file,
      TableFormat format,
      TableSurvey survey,
      TableOptions options,
      int target,
      List<String> notes) {
    this.file = file;
    this.format = format;
    this.survey = survey;
    this.options = options;
    this.target = target;
    this.notes = notes;
    without = format.columnsOf(options.without(), file);
    kept.addAll(format.columnsOf(options.keep(), file));
    categorical.addAll(format.categorical());
    categorical.remove(target);
    categorical.addAll(format.columnsOf(options.categorical(), file));
    if (categorical.contains(target)) {
      throw new DataException(
          "%s: --categorical names the target, %s; use --task classification instead"
              .formatted(file, format.describe(target)));
    }
  }

  /**
   * Returns the target column: the one that the user named, or else the last non-empty column that
   * is not excluded.
   */
  public static int target(TableFormat format, TableOptions options, String file) {
    int target =
        options.target().isEmpty()
            ? defaultTarget(format, options, file)
            : format.columnOf(options.target(), file);
    if (format.isElement(target)
        && !format.nameOf(target).equals(options.target())
        && options.reading().has(ReadingRule.VECTORS)) {
      throw new DataException(
          "%s: the target would be %s, an element of a vector; give the target's name in --target"
              .formatted(file, format.describe(target)));
    }
    return target;
  }

  private static int defaultTarget(TableFormat format, TableOptions options, String file) {
    List<Integer> without = format.columnsOf(options.without(), file);
    int target = format.lastColumn();
    while (target > 0 && without.contains(target)) {
      target--;
    }
    return target;
  }

  /**
   * Returns the encoders of the feature columns.
   *
   * @throws DataException if no feature remains
   */
  public List<ColumnEncoder> features() {
    for (int column = 0; column < format.columns(); column++) {
      if (column != target
          && !without.contains(column)
          && !(format.indices().contains(column) && format.isOfList(format.nameOf(column)))) {
        add(column);
      }
    }
    dropRowIndices();
    requireSome();
    categoriesNote(format, options, encoders).ifPresent(notes::add);
    return encoders;
  }

  private void add(int column) {
    ColumnSurvey cells = survey.column(column);
    String name = format.nameOf(column);
    if (cells.isEmpty()) {
      if (format.hasHeader() && !format.names().get(column).isEmpty()) {
        notes.add("column '%s' is empty and was dropped".formatted(name));
      }
    } else if (categorical.contains(column)) {
      addPooled(column, name, cells);
    } else if (!kept.contains(column) && survey.isRowIndex(column)) {
      rowIndices.add(column);
    } else if (cells.holdsNumbers()) {
      addNumeric(column, name, cells);
    } else if (cells.hasStrayText()) {
      throw stray(name, format.describe(column), cells);
    } else {
      cells
          .times()
          .result(options.dates(), file, format.describe(column))
          .ifPresentOrElse(
              times -> addTime(column, name, times), () -> addCategorical(column, name, cells));
    }
  }

  private void addNumeric(int column, String name, ColumnSurvey cells) {
    if (cells.looksLikeCodes()) {
      notes.add(
          "%s is read as numbers, but some start with 0: if they are codes, use --categorical '%s'"
              .formatted(format.describe(column), optionValue(column)));
    }
    encoders.add(ColumnEncoder.ofNumbers(column, name, null, numbers()));
  }

  private void addTime(int column, String name, TimeSurvey times) {
    notes.add(
        "%s holds dates and is encoded as time features: %s"
            .formatted(format.describe(column), times.describe()));
    encoders.add(ColumnEncoder.ofNumbers(column, name, times.features(), numbers()));
  }

  /** Returns the name or the number by which an option refers to the column. */
  private String optionValue(int column) {
    boolean isNamed = format.hasHeader() && !format.names().get(column).isEmpty();
    return isNamed ? format.nameOf(column) : Integer.toString(column + 1);
  }

  /** Adds a categorical column, pooling its rare values. */
  private void addPooled(int column, String name, ColumnSurvey cells) {
    List<String> frequent = FrequentCategories.of(cells.texts(), options);
    if (frequent.isEmpty()) {
      throw new DataException(
          "%s: no value of %s occurs in %d rows or more; exclude the column with --without '%s'"
              .formatted(
                  file, format.describe(column), options.minCategoryRows(), optionValue(column)));
    }
    int rare = cells.texts().size() - frequent.size();
    if (rare > 0) {
      notes.add(
          "%s keeps its %,d most frequent categories; %s%,d rarer %s pooled in one feature%s"
              .formatted(
                  format.describe(column),
                  frequent.size(),
                  cells.texts().hasOverflowed() ? "more than " : "",
                  rare,
                  rare == 1 ? "one is" : "ones are",
                  frequent.size() < options.maxCategories()
                      ? ""
                      : " (%.0f %% of the rows; add max-categories=N to the data source to keep more)"
                          .formatted(pooledPercent(cells, frequent))));
    }
    addOneHot(column, name, frequent, rare > 0 || cells.texts().hasOverflowed());
  }

  private static double pooledPercent(ColumnSurvey cells, List<String> kept) {
    long rows = cells.texts().count(kept);
    return 100.0 * (cells.rows() - cells.emptyCells() - rows) / cells.rows();
  }

  /** Drops row indices, which carry no information, unless there is no other feature. */
  private void dropRowIndices() {
    for (int column : rowIndices) {
      if (encoders.isEmpty() && highCardinality.isEmpty()) {
        kept.add(column);
        add(column);
      } else {
        notes.add(
            "%s is a row index and was dropped (add keep=%s to the data source to keep it)"
                .formatted(format.describe(column), column + 1));
      }
    }
  }

  private NumberText numbers() {
    return options.numbers(format);
  }

  private DataException stray(String name, String description, ColumnSurvey cells) {
    return new DataException(
        ("%s: row %d, %s contains '%s' where nearly all others are numbers; correct it, "
                + "exclude the column with --without '%s', or name it in --categorical")
            .formatted(file, cells.firstTextLine(), description, cells.firstText(), name));
  }

  private void addCategorical(int column, String name, ColumnSurvey cells) {
    boolean hasTooMany = cells.hasManyValues();
    if (hasTooMany && ParquetFile.TIME_OF_DAY.equals(format.storage().get(name))) {
      throw new DataException(
          "%s: %s holds times of day; write them as seconds since midnight, or name the column in --without or --categorical"
              .formatted(file, format.describe(column)));
    }
    if (options.reading().has(ReadingRule.MORE_TIME_FORMS)
        && cells.texts().categories().stream()
            .limit(TableSurvey.FEW_CATEGORIES)
            .allMatch(TimeText::resemblesTime)) {
      String advice =
          "%s looks like dates in a form that Starling does not read, such as '%s'; write them as 2024-01-31 or 2024-01-31T17:30:00+01:00"
              .formatted(format.describe(column), cells.texts().category(0));
      if (hasTooMany) {
        throw new DataException(
            "%s: %s, or name the column in --without or --categorical".formatted(file, advice));
      }
      notes.add(advice + ", or they stay categories");
    }
    boolean isKept = kept.contains(column) && !rowIndices.contains(column);
    if (hasTooMany && !isKept && !FrequentCategories.repeat(cells.texts())) {
      highCardinality.add(format.describe(column));
      notes.add(
          "%s has values that hardly repeat, such as '%s', and was dropped"
              .formatted(format.describe(column), TextCell.cut(cells.firstText(), 40)));
      return;
    }
    if (!hasTooMany
        && cells.isIdentifier()
        && cells.texts().size() > TableSurvey.FEW_CATEGORIES / 5) {
      notes.add(
          ("%s has a different value in most rows and may be an identifier: exclude it with "
                  + "--without '%s'")
              .formatted(format.describe(column), name));
    }
    if (cells.isMostlyNumeric()) {
      notes.add(
          "%s is categorical although most of its cells are numbers, because row %d contains '%s'"
              .formatted(format.describe(column), cells.firstTextLine(), cells.firstText()));
    }
    if (hasTooMany) {
      addPooled(column, name, cells);
    } else {
      addOneHot(column, name, cells.texts().categories().stream().sorted().toList(), false);
    }
  }

  private void addOneHot(int column, String name, List<String> values, boolean isPooled) {
    List<String> categories = new ArrayList<>(values);
    if (survey.column(column).emptyCells() > 0) {
      categories.add(FeatureColumn.MISSING);
    }
    encoders.add(
        ColumnEncoder.ofNumbers(column, name, null, numbers()).with(categories, isPooled, false));
  }

  /** Replaces the note on the categories of {@code before} by that on those of {@code after}. */
  public static void recountCategories(
      TableFormat format,
      TableOptions options,
      List<ColumnEncoder> before,
      List<ColumnEncoder> after,
      List<String> notes) {
    categoriesNote(format, options, before)
        .ifPresent(outdated ->
            Collections.replaceAll(
                notes, outdated, categoriesNote(format, options, after).orElseThrow()));
  }

  private static Optional<String> categoriesNote(
      TableFormat format, TableOptions options, List<ColumnEncoder> encoders) {
    List<ColumnEncoder> oneHot =
        encoders.stream().filter(encoder -> encoder.categories() != null).toList();
    return oneHot.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "categorical columns are "
                + (options.embeds() ? "embedded" : "one-hot encoded")
                + "; categories: "
                + counted(format, oneHot, ColumnEncoder::categoriesInFile));
  }

  /** Formats a count for each of {@code columns}: {@code 3 in column 'sex', 2 in …}. */
  public static String counted(
      TableFormat format, List<ColumnEncoder> columns, ToLongFunction<ColumnEncoder> count) {
    String first =
        columns.stream()
            .limit(MAX_LISTED)
            .map(encoder ->
                "%,d in %s"
                    .formatted(count.applyAsLong(encoder), format.describe(encoder.column())))
            .collect(Collectors.joining(", "));
    int more = columns.size() - MAX_LISTED;
    return more > 0
        ? "%s, and others in %,d more column%s".formatted(first, more, more == 1 ? "" : "s")
        : first;
  }

  private void requireSome() {

    if (encoders.isEmpty() && !highCardinality.isEmpty()) {
      throw new DataException(
          "%s has no feature: the values of %s hardly repeat; a column of numbers, dates or categories is needed"
                  .formatted(file, ColumnNames.listed(highCardinality))
              + format.listAdvice());
    }
    if (encoders.isEmpty()) {
      throw new DataException(
          "%s has no feature column besides %s; at least a feature and a target are needed"
                  .formatted(file, format.nameOf(target))
              + format.listAdvice());
    }
  }
}
