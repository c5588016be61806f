package dev.starling.data.table;

import dev.starling.data.ColumnMapping;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.NearestName;
import dev.starling.data.Scale;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.encoding.MappedCells;
import dev.starling.data.table.format.ColumnNames;
import dev.starling.data.table.format.Note;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableLimits;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSummary;
import dev.starling.data.table.survey.ColumnSurvey;
import dev.starling.data.table.survey.CountingLimit;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import dev.starling.data.text.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A table with a header, seen through {@link ColumnMapping}s. Columns are matched by name only, and
 * a column that the table lacks has only missing values. Used by one thread.
 */
public final class MappedTable implements AutoCloseable {
  private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?");

  /** Matches a position that no column has. */
  private static final int ABSENT = -1;

  private final Table table;
  private final TableFormat format;
  private final TableSurvey survey;
  private final NumberText numbers;

  /**
   * Reads a table.
   *
   * @param mappings by agreed column name
   * @param header "yes", or "auto" if the first row must look like a header, so that no cell is
   *     taken for a name
   * @param isUsed tests an agreed name; the other columns may be left empty
   * @param agreed the columns of the schema, if there is one yet
   * @throws DataException if the file is not such a table, or lacks a column that is mapped
   */
  public MappedTable(
      Path path,
      Map<String, ColumnMapping> mappings,
      String header,
      Predicate<String> isUsed,
      List<FeatureColumn> agreed) {
    List<String> named =
        Stream.concat(
                mappings.values().stream().flatMap(each -> each.values().keySet().stream()),
                agreed.stream().flatMap(each -> each.categories().stream()))
            .toList();
    // Only the owner's spellings may choose the code page. With those of a request, the outcome
    // would tell the submitter whether a word occurs anywhere in the file.
    List<String> spellings = new ArrayList<>();
    for (ColumnMapping mapping : mappings.values()) {
      spellings.add(mapping.from());
      spellings.addAll(mapping.values().keySet());
    }
    // A site's stored runs name no reading version, and depend on the order of the rows.
    TableInput file =
        TableInput.of(
            path,
            part -> TextFile.of(part).decodedFor(spellings.stream()),
            ReadingVersion.before(ReadingRule.NUMBERED_PARTS));
    // A schema or mapping that names durations as times of day goes on getting them so.
    ReadingVersion reading =
        named.stream().anyMatch(TIME_OF_DAY.asMatchPredicate())
            ? ReadingVersion.before(ReadingRule.DURATIONS_AS_TIME)
            : ReadingVersion.LATEST;
    TableOptions options =
        TableOptions.of(
            SourceSpec.of(SourceKind.TABLE, path)
                .with("header", header)
                .with(ReadingVersion.OPTION, reading.toString()));
    boolean isNullAValue = named.contains(Spelling.HIVE_NULL);
    TableFormat guessed = file.format(options, null);
    TableFormat own = isNullAValue ? guessed.withoutHiveNulls() : guessed;
    if (!own.hasHeader()) {
      throw new DataException(file.name() + " has no header; its first row must name the columns")
          .sharing("the table has no header; its first row must name the columns");
    }
    numbers = options.numbers(own);
    // A sink keeps each number as a double, and then sorts a copy.
    int floatsPerRow = 4 * own.columns();
    List<String> names = new ArrayList<>(own.names());
    // An agreed name refers to the mapped column, even if the table has a column of that name.
    names.replaceAll(name -> mappings.containsKey(name) ? "" : name);
    Map<Integer, ColumnMapping> byPosition = new HashMap<>();
    mappings.forEach((name, mapping) -> {
      int position = positionOf(mapping.from(), file.name(), own);
      names.set(position, name);
      byPosition.put(position, mapping);
    });
    IntPredicate used = column -> isUsed.test(names.get(column));
    UnaryOperator<ColumnBlock> translation =
        block -> block.withColumns(i -> mapped(block.column(i), byPosition.get(i)));
    table =
        Table.parse(file, own, options, used, block -> {}, rows -> rows * floatsPerRow)
            .mapped(names, translation);
    format = table.format();
    survey = table.survey(options, ABSENT);
    TableLimits.requireSamples(file.name(), survey.column(0).rows(), floatsPerRow);
  }

  private Column mapped(Column cells, ColumnMapping mapping) {
    return mapping == null ? cells : MappedCells.of(mapping, cells, numbers, format.decimalComma());
  }

  private static int positionOf(String name, String file, TableFormat own) {
    int position = own.names().indexOf(name);
    if (position == ABSENT) {
      throw new DataException(
              "%s has no column '%s'%s, which the mapping names; %s"
                  .formatted(
                      file, name, NearestName.question(name, own.names()), own.namesNear(name)))
          .sharing("the site's mapping names a column that the table lacks");
    }
    return position;
  }

  /** Returns the agreed names of the columns that have one, in the table's order. */
  public List<String> names() {
    return format.names().stream().filter(name -> !name.isEmpty()).toList();
  }

  /**
   * Returns the column whose name and values show that it identifies persons, or else things; "" if
   * there is none.
   *
   * @param isCategory selects the columns of things that are ordinary categories
   */
  public String personColumn(Predicate<String> isCategory) {
    Predicate<String> isPerson =
        SplitWarnings.PERSON.asMatchPredicate().and(name -> !isAmbiguous(name));
    return Stream.of(isPerson, SplitWarnings.IDENTIFIER.asMatchPredicate().and(isCategory.negate()))
        .flatMap(isNamed -> names().stream().filter(isNamed))
        .filter(name -> {
          int[] groups = RowCopies.numbered(codes(name, new BitSet()));
          return RelatedRows.areMany(name, groups)
              && (isPerson.test(name) || RelatedRows.repeat(groups));
        })
        .findFirst()
        .orElse("");
  }

  /**
   * Returns the column whose values {@code min-count} counts: the identifier whose name most
   * clearly means persons, or else a candidate with many repeating texts, which may be their names;
   * "" if there is none.
   */
  public String countedColumn(Predicate<String> isCategory, Predicate<String> isCandidate) {
    String persons = personColumn(isCategory);
    ToIntFunction<String> values =
        name -> RowCopies.count(RowCopies.numbered(codes(name, new BitSet())));
    return names().stream()
        .filter(name -> name.equals(persons) || (!isCategory.test(name) && hasFewPersons(name)))
        .max(Comparator.comparingInt(SplitWarnings::personRank).thenComparingInt(values))
        .or(() ->
            names().stream()
                .filter(isCandidate.and(isCategory.negate()))
                .filter(this::mayBeNames)
                .findFirst())
        .orElse("");
  }

  /** At a small site, only a column's name shows that its repeating values are persons. */
  private boolean hasFewPersons(String name) {
    if (!SplitWarnings.mayNamePersons(name) || isAmbiguous(name)) {
      return false;
    }
    int[] groups = RowCopies.numbered(codes(name, new BitSet()));
    // Two values are a flag, as in "patient: yes" but not in "patient_id: 1".
    return RelatedRows.repeat(groups)
        && (SplitWarnings.PERSON_ID.matcher(name).matches()
            || survey.column(format.names().indexOf(name)).texts().size() > 2);
  }

  /** A subject can also be that of a school or a letter. */
  private static boolean isAmbiguous(String name) {
    return name.equalsIgnoreCase("subject");
  }

  private boolean mayBeNames(String name) {
    int position = format.names().indexOf(name);
    if (isEmpty(position)
        || survey.column(position).holdsNumbers()
        || !survey.column(position).times().isGivenUp()) {
      return false;
    }
    int[] groups = RowCopies.numbered(codes(name, new BitSet()));
    return RelatedRows.areMany("", groups) && RelatedRows.repeat(groups);
  }

  /** Returns a code per row that is equal for equal cells, and unique for a missing one. */
  public long[] codes(String column, BitSet dropped) {
    int size = Math.toIntExact(survey.column(0).rows()) - dropped.cardinality();
    return table.codes(column.isEmpty() ? ABSENT : format.names().indexOf(column), dropped, size);
  }

  /** Returns notes on how the table was read. The notes may quote cells. */
  public List<String> notes() {
    return Note.lines(table.notes());
  }

  /**
   * Infers the types of the feature columns, leaving out empty columns and row indices. The columns
   * have no scales, and a categorical one has only the category of missing values.
   *
   * @param categorical names of columns that are categorical, whatever their cells
   */
  public List<FeatureColumn> inferFeatures(Predicate<String> isFeature, Set<String> categorical) {
    List<FeatureColumn> columns = new ArrayList<>();
    for (String name : names()) {
      int position = format.names().indexOf(name);
      if (!isFeature.test(name) || isEmpty(position)) {
        continue;
      }
      if (categorical.contains(name) || format.categorical().contains(position)) {
        columns.add(categoricalColumn(name));
      } else if (!survey.isRowIndex(position)) {
        columns.add(inferFeature(name, position));
      }
    }
    return columns;
  }

  /** A header may name more columns than the rows have. */
  private boolean isEmpty(int position) {
    return position >= format.columns() || survey.column(position).isEmpty();
  }

  private FeatureColumn inferFeature(String name, int position) {
    ColumnSurvey cells = survey.column(position);
    if (cells.holdsNumbers()) {
      return FeatureColumn.ofNumbers(name, 0, Scale.NONE);
    }
    requireNoStrayText(position);
    try {
      return cells
          .times()
          .result(table.options().dates(), table.name(), format.describe(position))
          .map(times ->
              ColumnEncoder.ofNumbers(position, name, times.features(), numbers).unfitted())
          .orElse(categoricalColumn(name));
    } catch (DataException error) {
      throw error.sharing(
          "column %d has invalid or ambiguous dates; write them as 2024-01-31", position + 1L);
    }
  }

  /** Infers whether the target holds numbers or text, and returns it as a column of that type. */
  public FeatureColumn inferTarget(String name) {
    int position = targetPosition(name);
    if (isEmpty(position)) {
      return categoricalColumn(name);
    }
    ColumnSurvey cells = survey.column(position);
    if (cells.holdsNumbers() && !cells.hasBooleans() && !cells.looksLikeCodes()) {
      return FeatureColumn.ofNumbers(name, 0, Scale.NONE);
    }
    requireNoStrayText(position);
    return categoricalColumn(name);
  }

  private static FeatureColumn categoricalColumn(String name) {
    return new FeatureColumn(name, List.of(FeatureColumn.MISSING), 0, List.of(Scale.NONE));
  }

  private void requireNoStrayText(int position) {
    ColumnSurvey cells = survey.column(position);
    if (cells.hasStrayText()) {
      throw new DataException(
              "%s: row %d, %s contains '%s' where nearly all others are numbers; correct it or leave it empty"
                  .formatted(
                      table.name(),
                      cells.firstTextLine(),
                      format.describe(position),
                      cells.firstText()))
          .sharing(
              "row %d, column %d is not a finite number; correct it or leave it empty",
              cells.firstTextLine(), position + 1L);
    }
  }

  private int targetPosition(String name) {
    int position = name.isEmpty() ? ABSENT : format.names().indexOf(name);
    if (position == ABSENT) {
      throw new DataException(
              "%s lacks the target column '%s'%s; its columns are %s; %s"
                  .formatted(
                      table.name(),
                      name,
                      NearestName.question(name, names()),
                      ColumnNames.listed(names()),
                      format.namesNear(name)))
          .sharing(
              "the table lacks the run's target column; its name must match exactly, or be mapped");
    }
    return position;
  }

  /**
   * Returns the summary of each column.
   *
   * @param columns the target is the last
   * @param needsNoTarget whether to include the rows without a target
   * @param sink receives each block of a column, with the column's index. A category is its index
   *     in the summary, and −1 if it is missing or not counted
   * @throws DataException if a cell does not have its column's type
   */
  public List<ColumnSummary> summarize(
      List<FeatureColumn> columns, boolean needsNoTarget, ObjIntConsumer<SampleBlock.Values> sink) {
    targetPosition(columns.getLast().name());
    List<ColumnEncoder> encoders = encoders(columns);
    ColumnEncoder target = encoders.getLast();
    List<ColumnSummary> summaries = columns.stream().map(any -> new ColumnSummary()).toList();
    List<CategoryIndex> counted = summaries.stream().map(ColumnSummary::categories).toList();
    CountingLimit limit = new CountingLimit(table.name(), any -> TableSurvey.MAX_COUNTED);
    long[] rows = {0};
    table.forEachBlock(all -> {
      Column targets = all.column(target.column());
      ColumnBlock block =
          all.select(row -> needsNoTarget || !isMissing(target, targets, targets.codes()[row]));
      SampleBlock samples =
          ColumnEncoder.encode(table.name(), encoders, block, new double[block.rows()]);
      for (int i = 0; i < encoders.size(); i++) {
        ColumnEncoder encoder = encoders.get(i);
        if (encoder.categories() != null) {
          Column cells = block.column(encoder.column());
          summaries.get(i).addCategories(cells, entry -> isMissing(encoder, cells, entry));
          CategoryIndex index = counted.get(i);
          double[] indices = cells.perEntry(entry -> index.find(cells.text(entry)));
          sink.accept(new SampleBlock.Values(cells.codes(), indices), i);
        } else {
          SampleBlock.Values values = samples.column(i);
          summaries.get(i).addNumbers(values);
          sink.accept(values, i);
        }
      }
      rows[0] += all.rows();
      limit.require(counted, rows[0], survey.column(0).rows(), List::of);
    });
    return summaries;
  }

  private boolean isMissing(ColumnEncoder encoder, Column cells, int entry) {
    boolean isLiteral = format.hasOwnMissingMark() && encoder.categories() != null;
    return isLiteral ? entry == Column.EMPTY : encoder.isMissing(cells, entry);
  }

  private List<ColumnEncoder> encoders(List<FeatureColumn> columns) {
    return columns.stream()
        .map(column ->
            ColumnEncoder.of(
                format.names().indexOf(column.name()), column, numbers, ReadingVersion.LATEST))
        .toList();
  }

  @Override
  public void close() {
    table.close();
  }

  public SampleFile samples(DataSchema schema) {
    return TableSamples.like(
        table, encoders(schema.columns()), targetPosition(schema.target().name()), schema);
  }
}
