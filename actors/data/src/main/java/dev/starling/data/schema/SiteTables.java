package dev.starling.data.schema;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.ShareableText;
import dev.starling.data.Target;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.table.MappedTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    return reading(
        "train",
        trainFile,
        () -> {
          try (MappedTable table =
              new MappedTable(trainFile, mapping.columns(), "auto", name -> false, List.of())) {
            return table.names();
          }
        });
  }

  /**
   * Returns the statistics of the training table.
   *
   * @param isFeature selects the columns, by agreed name, whose name and statistics may be released
   * @param categorical names of columns that are categorical, whatever their cells
   * @param minRows the least number of rows behind a released category or moment, at least 1
   */
  public SiteStatistics statistics(
      String target, Predicate<String> isFeature, Set<String> categorical, int minRows) {
    return reading(
        "train",
        trainFile,
        () -> SiteStatistics.of(values(target, isFeature, categorical), minRows));
  }

  /** Returns the values of the features and, last, of the target, with inferred types. */
  List<ColumnValues> values(String target, Predicate<String> isFeature, Set<String> categorical) {
    try (MappedTable table =
        new MappedTable(
            trainFile, mapping.columns(), "auto", isFeature.or(target::equals), List.of())) {
      FeatureColumn targetColumn = table.inferTarget(target);
      List<FeatureColumn> columns =
          new ArrayList<>(
              table.inferFeatures(
                  name -> !name.equals(target) && isFeature.test(name), categorical));
      columns.add(targetColumn);
      // Statistics over the rows that have a target would differ between two targets, and their
      // difference would be the rows that lack one of them.
      return ColumnValues.read(table, columns, true);
    }
  }

  /**
   * Reads both tables. Nothing is fitted to them: the features of a row depend on that row and the
   * schema alone. A column that a table lacks is imputed.
   */
  public SiteData read(AgreedSchema schema) {
    return read(schema, 1);
  }

  /**
   * Like {@link #read(AgreedSchema)}, for a schema that a stranger chose.
   *
   * @param minRows least rows behind a warning about the spelling of categories
   */
  public SiteData read(AgreedSchema schema, int minRows) {
    try (MappedTable table = reading("train", trainFile, () -> open(trainFile, schema))) {
      List<String> warnings = new ArrayList<>();
      DataSet train =
          reading("train", trainFile, () -> readTrain(table, schema, minRows, warnings));
      Optional<DataSet> test =
          testFile.map(
              file -> reading("test", file, () -> readTest(file, schema, table.names(), warnings)));
      return new SiteData(train, test, warnings, table.notes());
    }
  }

  private DataSet readTrain(
      MappedTable table, AgreedSchema schema, int minRows, List<String> warnings) {
    List<ColumnValues> values = ColumnValues.read(table, withTarget(schema.data()), false);
    warnings.addAll(SchemaCheck.warnings(schema, table.names(), values, minRows));
    if (SchemaCheck.hasOtherCase(values.get(values.size() - 1), minRows)) {
      throw DataException.shared(
          trainFile.toString(),
          "labels differ from the schema's classes in upper and lower case; map them in site.conf");
    }
    return SampleReader.all(table.samples(schema.data()), schema.data());
  }

  private DataSet readTest(
      Path file, AgreedSchema schema, List<String> trained, List<String> warnings) {
    try (MappedTable table = open(file, schema)) {
      for (String name : schema.columnNames()) {
        if (trained.contains(name) && !table.names().contains(name)) {
          warnings.add(
              "column '%s' is absent from %s, and imputed".formatted(name, nameOf("test", file)));
        }
      }
      return SampleReader.all(table.samples(schema.data()), schema.data());
    }
  }

  private MappedTable open(Path file, AgreedSchema schema) {
    Set<String> used = new HashSet<>(schema.columnNames());
    used.add(schema.data().target().name());
    MappedTable table =
        new MappedTable(file, mapping.columns(), "yes", used::contains, withTarget(schema.data()));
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
