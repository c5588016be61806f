package dev.starling.data.source;

import dev.starling.data.ColumnList;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Listing;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.text.TextCell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds what a table holds beyond the schema of a model that is trained further on it. That schema
 * is fixed, so new columns and categories get no parameters. Stateless.
 */
public final class UnusedData {
  private static final int MAX_LISTED = 10;
  private static final int NAME_COLUMNS_MAX = 40;
  private static final String CANNOT_USE = "the continued model cannot use ";

  private UnusedData() {}

  /**
   * Returns one line per finding.
   *
   * @param data the table {@code source}, read with the model's schema
   */
  public static List<String> notes(DataSource source, DataSplit data) {
    List<String> notes = new ArrayList<>();
    List<String> columns = unusedColumns(source, data.schema());
    if (!columns.isEmpty()) {
      notes.add(
          CANNOT_USE + "columns that it was not trained with: " + Listing.of(columns, MAX_LISTED));
    }
    List<String> pooled = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    int first = 0;
    for (FeatureColumn column : data.schema().columns()) {
      if (column.isCategorical()) {
        long rows = rowsWithoutCategory(data.train(), first, column.categories().size());
        if (rows > 0) {
          (column.isPooled() ? pooled : unknown)
              .add("%,d in %s".formatted(rows, quoted(column.name())));
        }
      }
      first += column.features();
    }
    boolean isSample = source.name().has(SourceSpec.SHARDED);
    String affected =
        "; of %,d %straining rows, that affects "
            .formatted(data.train().size(), isSample ? "sampled " : "");
    if (!unknown.isEmpty() && isSample) {
      notes.add(
          "%snew categories, or missing values where it had none%s%s"
              .formatted(CANNOT_USE, affected, Listing.of(unknown, MAX_LISTED)));
    } else if (!unknown.isEmpty()) {
      // The rows have lost the names of these categories, so the table is read again.
      DataSources.unknownCategories(source, data.schema())
          .forEach(line -> notes.add(CANNOT_USE + "new categories in " + TextCell.plain(line)));
    }
    if (!pooled.isEmpty()) {
      notes.add(
          "the continued model pools new categories with its rare ones"
              + affected
              + Listing.of(pooled, MAX_LISTED));
    }
    return notes;
  }

  /** Counts the rows in which none of the features from {@code first} on is 1. */
  private static long rowsWithoutCategory(DataSet rows, int first, int categories) {
    IntToDoubleFunction stored = rows.storedValues(first);
    IntPredicate hasNone =
        rows.layout().isOneHot(rows.layout().valueOf(first))
            ? row ->
                stored.applyAsDouble(row) < 0 || stored.applyAsDouble(row) >= first + categories
            : row ->
                IntStream.range(first, first + categories)
                    .allMatch(feature -> rows.feature(row, feature) <= 0);
    return IntStream.range(0, rows.size()).filter(hasNone).count();
  }

  /** Returns the quoted columns that neither the model reads nor an option names. */
  private static List<String> unusedColumns(DataSource data, DataSchema schema) {
    SourceSpec source = data.spec();
    List<String> header = header(data, schema);
    Set<String> used = new HashSet<>();
    schema.columns().forEach(column -> used.add(column.name()));
    if (!new HashSet<>(header).containsAll(used)) {
      return List.of(); // Columns that are matched by position must agree in number.
    }
    // A column that was constant in training is scaled to 0 for good.
    schema.columns().stream()
        .filter(column -> column.scales().stream().allMatch(scale -> scale.deviation() == 0))
        .forEach(column -> used.remove(column.name()));
    used.add(schema.target().name());
    used.addAll(ColumnList.resolve(source.list("without"), header));
    used.add(HoldOutColumn.parse(source.option(FileSplit.HOLDOUT_BY)).name());
    Stream.of("target", "sample-weights", FileSplit.BY).map(source::option).forEach(used::add);
    return IntStream.range(0, header.size())
        .filter(column ->
            !used.contains(header.get(column)) && !used.contains(Integer.toString(column + 1)))
        .mapToObj(column -> quoted(header.get(column)))
        .toList();
  }

  /** Returns the columns of the table, or of its first client. */
  private static List<String> header(DataSource source, DataSchema schema) {
    Path file = source.hasClients() ? source.files().get(0) : source.path();
    SourceSpec table =
        source.name().ofFile(SourceKind.TABLE, file, Set.of("header", "encoding")::contains);
    try {
      return PredictionInputs.open(table, schema).columns();
    } catch (DataException noHeader) {
      // LEAF's JSON has none.
      return List.of();
    }
  }

  private static String quoted(String name) {
    return "'" + TextCell.cut(name, NAME_COLUMNS_MAX) + "'";
  }
}
