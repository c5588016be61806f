package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.ReadingVersion;
import dev.starling.data.SourceSpec;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.table.JoinedTable;
import dev.starling.data.table.LibsvmSamples;
import dev.starling.data.table.TableFile;
import dev.starling.data.text.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Loads tables and LIBSVM files from their data source names.
 *
 * <p>The source option {@code reading=1} selects the first version's table preprocessing, on which
 * models from that version depend: no column is dropped, and {@link Scaling} scales the data.
 */
final class FileSamples {
  private FileSamples() {}

  /** Reads a file and splits it, by default with 70 % for training. */
  static DataSplit split(SourceSpec source, boolean isTable, long seed) {
    DataSchema declared = declared(source, isTable);
    if (declared != null || !isFirstReading(source)) {
      return FileSplit.read(source, isTable, seed, declared);
    }
    List<String> notes = new ArrayList<>();
    return Scaling.apply(
        source, SampleReader.split(open(source, isTable, notes), seed, false, notes));
  }

  /** Reads an evaluation-only file. The result's training set is the same as its validation set. */
  static DataSplit evaluationSets(SourceSpec source, boolean isTable, long seed) {
    DataSchema declared = declared(source, isTable);
    if (declared != null) {
      return evaluationSetsLike(source, isTable, declared, seed);
    }
    List<String> notes = new ArrayList<>();
    SampleFile file = open(source, isTable, notes);
    return isFirstReading(source)
        ? Scaling.applyToEvaluationSets(
            source, SampleReader.evaluationSets(file, seed, false, notes))
        : SampleReader.evaluationSets(file, seed, isScaled(source), notes);
  }

  /** Returns the schema that the option {@code schema} names; null without the option. */
  private static DataSchema declared(SourceSpec source, boolean isTable) {
    requireKnownOptions(source, isTable);
    SourceSpec file = source.beside("schema");
    if (file == null) {
      return null;
    }
    for (String option : List.of("without", "categorical", "task", "classes", Scaling.OPTION)) {
      if (source.options().containsKey(option)) {
        throw new DataException(
            "data '%s': %s has no effect with a schema; edit the schema instead"
                .formatted(source.text(), option));
      }
    }
    return SchemaJson.read(file.path()).data();
  }

  /** Reads all samples of a file with an existing {@code schema}. */
  static DataSet like(SourceSpec source, boolean isTable, DataSchema schema) {
    return SampleReader.all(file(source, isTable, schema), schema);
  }

  /** Reads a file with an existing {@code schema} and splits it as {@link #split} does. */
  static DataSplit like(SourceSpec source, boolean isTable, DataSchema schema, long seed) {
    return FileSplit.read(source, isTable, seed, schema);
  }

  /** Reads a file with an existing {@code schema} and splits it as {@link #evaluationSets} does. */
  static DataSplit evaluationSetsLike(
      SourceSpec source, boolean isTable, DataSchema schema, long seed) {
    return SampleReader.evaluationSetsLike(file(source, isTable, schema), seed, schema);
  }

  static SampleFile file(SourceSpec source, boolean isTable, DataSchema schema) {
    requireKnownOptions(source, isTable);
    if (isTable && SiteFiles.isOfSites(source.path())) {
      JoinedTable joined = SiteFiles.join(source);
      return TableFile.like(joined.text(), joined.options(), schema);
    }
    TextFile text = text(source.path(), source).decodedFor(schema);
    return isTable
        ? TableFile.like(text, source, schema)
        : LibsvmSamples.like(text, schema, ReadingVersion.of(source));
  }

  static SampleFile open(SourceSpec source, boolean isTable, List<String> notes) {
    requireKnownOptions(source, isTable);
    isScaled(source);
    TextFile text = text(source.path(), source);
    if (isTable) {
      return TableFile.open(text, source, notes);
    }
    text.warning().ifPresent(notes::add);
    return LibsvmSamples.of(text, source);
  }

  static TextFile text(Path file, SourceSpec source) {
    FileKind.requireText(file);
    return TextFile.of(
        file,
        Optional.ofNullable(source.options().get("encoding")).orElse(""),
        ReadingVersion.of(source));
  }

  static void requireKnownOptions(SourceSpec source, boolean isTable) {
    Set<String> known = new TreeSet<>(isTable ? TableFile.OPTIONS : LibsvmSamples.OPTIONS);
    known.add(Scaling.OPTION);
    known.add(ReadingVersion.OPTION);
    source.requireOptionsAmong(known);
  }

  static boolean isFirstReading(SourceSpec source) {
    return ReadingVersion.of(source) == ReadingVersion.V1;
  }

  static boolean isScaled(SourceSpec source) {
    return Scaling.isEnabled(source, true);
  }
}
