package dev.starling.data.schema;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.ShareableText;
import dev.starling.data.Target;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.sample.MinCount;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.table.MappedTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A site's training table and optional test table. Each method reads the files anew. Every {@link
 * DataException} has a {@link ShareableText}.
 */
public record SiteTables(Path trainFile, Optional<Path> testFile, SiteMapping mapping) {

  /**
   * Returns the tables {@code train.csv} and, if it exists, {@code test.csv} of a directory. Where
   * one is absent, {@code train.parquet} or {@code test.parquet} takes its place.
   */
  public static SiteTables in(Path directory, SiteMapping mapping) {
    return new SiteTables(
        find(directory, "train"),
        Optional.of(find(directory, "test")).filter(Files::exists),
        mapping);
  }

  private static Path find(Path directory, String set) {
    Path csv = directory.resolve(set + ".csv");
    Path parquet = directory.resolve(set + ".parquet");
    return Files.exists(csv) || !Files.exists(parquet) ? csv : parquet;
  }

  /** Returns a name for messages that reveals nothing of the site's paths. */
  private static String nameOf(String set, Path file) {
    return set + (ParquetFile.hasExtension(file) ? ".parquet" : ".csv");
  }

  /** Returns the training table's column names after the mapping. They must stay at the site. */
  public List<String> columns() {
    try (MappedTable table = reading("train", trainFile, () -> open(name -> false))) {
      return table.names();
    }
  }

  /**
   * Returns the statistics of the training table.
   *
   * @param categorical names of columns that are categorical, whatever their cells
   */
  public SiteStatistics statistics(String target, SiteColumns columns, Set<String> categorical) {
    return reading("train", trainFile, () -> survey(target, columns, categorical).statistics());
  }

  /** The values of the released features and, last, of the target, with their statistics. */
  record Survey(List<ColumnValues> values, SiteStatistics statistics) {}

  Survey survey(String target, SiteColumns rules, Set<String> categorical) {
    try (MappedTable table = open(name -> name.equals(target) || rules.isRead(name))) {
      FeatureColumn targetColumn = table.inferTarget(target);
      List<FeatureColumn> columns =
          new ArrayList<>(
              table.inferFeatures(
                  rules.isFeature().and(name -> !name.equals(target)), categorical));
      HoldOutColumn heldBy = rules.heldBy();
      // Unlike the id of a group, a time is a useful feature of unseen rows.
      columns.removeIf(column ->
          column.name().equals(heldBy.name())
              && heldBy.kind() != HoldOutColumn.Kind.TIME
              && (heldBy.kind() == HoldOutColumn.Kind.GROUP || !column.isTime()));
      columns.add(targetColumn);
      // Statistics over the rows that have a target would differ between two targets, and their
      // difference would be the rows that lack one of them.
      List<ColumnValues> values = new ArrayList<>(ColumnValues.read(table, columns, true));
      String persons = table.countedColumn(rules.isListed(), rules.isFeature());
      MinCount minCount =
          new MinCount(RowCopies.numbered(table.codes(persons, new BitSet())), rules.minCount());
      List<String> withheld =
          values.stream()
              .filter(each ->
                  each.column().name().equals(persons)
                      || (!rules.isListed().test(each.column().name()) && each.mayIdentify()))
              .map(each -> each.column().name())
              .toList();
      if (withheld.contains(target)) {
        throw DataException.shared(
            trainFile.toString(),
            "the target may identify persons; if it does not, list it by name under targets in site.conf, and map a name like patient to another");
      }
      values.removeIf(each -> withheld.contains(each.column().name()));
      int last = values.size() - 1;
      int maxClasses =
          rules.isListed().test(target) ? Integer.MAX_VALUE : ColumnValues.MAX_UNLISTED_VALUES;
      return new Survey(
          values,
          new SiteStatistics(
              rules.minCount(),
              values.subList(0, last).stream().map(each -> each.statistics(minCount, 0)).toList(),
              values.get(last).statistics(minCount, maxClasses),
              withheld));
    }
  }

  /** Returns the number of persons in the training table, or else of rows. It stays at the site. */
  public int persons(SiteColumns columns) {
    try (MappedTable table = reading("train", trainFile, () -> open(columns::isRead))) {
      String persons = table.countedColumn(columns.isListed(), columns.isFeature());
      return RowCopies.count(RowCopies.numbered(table.codes(persons, new BitSet())));
    }
  }

  private MappedTable open(Predicate<String> isUsed) {
    return new MappedTable(trainFile, mapping.columns(), "auto", isUsed, List.of());
  }

  /**
   * Reads both tables. Nothing is fitted to them: the features of a row depend on that row and the
   * schema alone. A column that a table lacks is imputed.
   */
  public SiteData read(AgreedSchema schema) {
    return read(schema, SiteColumns.of(name -> false, 1));
  }

  /** Like {@link #read(AgreedSchema)}, for a schema that a stranger chose. */
  public SiteData read(AgreedSchema schema, SiteColumns columns) {
    try (MappedTable train = reading("train", trainFile, () -> open(trainFile, schema, columns));
        MappedTable test =
            testFile
                .map(file -> reading("test", file, () -> open(file, schema, columns)))
                .orElse(null)) {
      List<String> warnings = new ArrayList<>();
      RowGroups.Rows trainRows =
          reading(
              "train", trainFile, () -> checkTrain(train, schema, columns.minCount(), warnings));
      Optional<RowGroups.Rows> testRows =
          testFile.map(file ->
              reading("test", file, () -> checkTest(test, schema, train.names(), warnings)));
      return new SiteData(
          encoded("train", trainFile, trainRows),
          testRows.map(rows -> encoded("test", testFile.get(), rows)),
          warnings,
          train.notes(),
          reading("train", trainFile, () -> RowGroups.of(trainRows, testRows, columns)));
    }
  }

  private static DataSet encoded(String set, Path file, RowGroups.Rows rows) {
    return reading(set, file, () -> SampleReader.all(rows.samples(), rows.samples().schema()));
  }

  private RowGroups.Rows checkTrain(
      MappedTable table, AgreedSchema schema, int minRows, List<String> warnings) {
    List<ColumnValues> values = ColumnValues.read(table, withTarget(schema.data()), false);
    warnings.addAll(SchemaCheck.warnings(schema, table.names(), values, minRows));
    if (SchemaCheck.hasOtherCase(values.getLast(), minRows)) {
      throw DataException.shared(
          trainFile.toString(),
          "labels differ from the schema's classes in upper and lower case; map them in site.conf");
    }
    return new RowGroups.Rows(table, table.samples(schema.data()));
  }

  private RowGroups.Rows checkTest(
      MappedTable table, AgreedSchema schema, List<String> trained, List<String> warnings) {
    for (String name : schema.columnNames()) {
      if (trained.contains(name) && !table.names().contains(name)) {
        warnings.add(
            "column '%s' is absent from %s, and imputed"
                .formatted(name, nameOf("test", testFile.orElseThrow())));
      }
    }
    return new RowGroups.Rows(table, table.samples(schema.data()));
  }

  private MappedTable open(Path file, AgreedSchema schema, SiteColumns columns) {
    Set<String> used = new HashSet<>(schema.columnNames());
    used.add(schema.data().target().name());
    MappedTable table =
        new MappedTable(
            file,
            mapping.columns(),
            "yes",
            name -> used.contains(name) || columns.isRead(name),
            withTarget(schema.data()));
    if (Collections.disjoint(table.names(), schema.columnNames())) {
      throw new DataException(
              "%s has none of the schema's feature columns, such as '%s'; name them in the first row, or map them in site.conf"
                  .formatted(file, schema.columnNames().get(0)))
          .sharing(
              "the table has none of the schema's feature columns; names must match exactly, or be mapped");
    }
    return table;
  }

  private static List<FeatureColumn> withTarget(DataSchema schema) {
    Target target = schema.target();
    List<FeatureColumn> columns = new ArrayList<>(schema.columns());
    columns.add(
        new FeatureColumn(
            target.name(),
            target.classes(),
            0,
            target.isNumber()
                ? List.of(target.scale())
                : Collections.nCopies(target.classes().size(), Scale.NONE)));
    return columns;
  }

  /** The row at which each of many schemas first fails would reveal the cells of a column. */
  private static DataException withoutRowNumbers(DataException error) {
    return ShareableText.of(error)
        .map(text -> text.replaceAll("\\brow \\d+, column", "a cell in column"))
        .map(text -> text.replaceAll("\\b(row|line) \\d+", "a row"))
        .map(text -> error.sharing(text.replace("%", "%%")))
        .orElse(error);
  }

  private static <T> T reading(String set, Path file, Supplier<T> action) {
    String input = nameOf(set, file);
    String advice = "the table is missing or invalid; the site's log has the reason";
    try {
      return action.get();
    } catch (DataException error) {
      throw ShareableText.attachInput(withoutRowNumbers(error), input, advice);
    } catch (IllegalArgumentException error) {
      throw ShareableText.attachInput(
          new DataException(input + ": " + error.getMessage(), error), input, advice);
    }
  }
}
