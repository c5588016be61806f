package dev.starling.data.source;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.ReadingVersion;
import dev.starling.data.SourceSpec;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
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
    List<String> notes = new ArrayList<>();
    SampleFile file = open(source, isTable, notes);
    if (isFirstReading(source)) {
      return Scaling.apply(source, SampleReader.split(file, seed, false, notes));
    }
    return SampleReader.split(
        file,
        seed,
        isScaled(source),
        other(source, isTable, "validation"),
        other(source, isTable, "test"),
        notes);
  }

  /** Returns the validation or test file that an option of {@code source} names, or null. */
  private static SampleReader.OtherPart other(SourceSpec source, boolean isTable, String part) {
    SourceSpec beside = source.beside(part);
    return beside == null ? null : schema -> like(beside, isTable, schema);
  }

  /** Reads an evaluation-only file. The result's training set is the same as its validation set. */
  static DataSplit evaluationSets(SourceSpec source, boolean isTable, long seed) {
    List<String> notes = new ArrayList<>();
    SampleFile file = open(source, isTable, notes);
    return isFirstReading(source)
        ? Scaling.applyToEvaluationSets(
            source, SampleReader.evaluationSets(file, seed, false, notes))
        : SampleReader.evaluationSets(file, seed, isScaled(source), notes);
  }

  /** Reads all samples of a file with an existing {@code schema}. */
  static DataSet like(SourceSpec source, boolean isTable, DataSchema schema) {
    return SampleReader.all(file(source, isTable, schema), schema);
  }

  /** Reads a file with an existing {@code schema} and splits it as {@link #split} does. */
  static DataSplit like(SourceSpec source, boolean isTable, DataSchema schema, long seed) {
    return SampleReader.splitLike(
        file(source, isTable, schema),
        seed,
        schema,
        other(source, isTable, "validation"),
        other(source, isTable, "test"));
  }

  /** Reads a file with an existing {@code schema} and splits it as {@link #evaluationSets} does. */
  static DataSplit evaluationSetsLike(
      SourceSpec source, boolean isTable, DataSchema schema, long seed) {
    return SampleReader.evaluationSetsLike(file(source, isTable, schema), seed, schema);
  }

  private static SampleFile file(SourceSpec source, boolean isTable, DataSchema schema) {
    requireKnownOptions(source, isTable);
    TextFile text = text(source.path(), source);
    return isTable ? TableFile.like(text, source, schema) : LibsvmSamples.like(text, schema);
  }

  private static SampleFile open(SourceSpec source, boolean isTable, List<String> notes) {
    requireKnownOptions(source, isTable);
    isScaled(source);
    TextFile text = text(source.path(), source);
    if (isTable) {
      return TableFile.open(text, source, notes);
    }
    text.warning().ifPresent(notes::add);
    return LibsvmSamples.of(text, source);
  }

  private static TextFile text(Path file, SourceSpec source) {
    FileKind.requireText(file);
    return TextFile.of(file, Optional.ofNullable(source.options().get("encoding")).orElse(""));
  }

  private static void requireKnownOptions(SourceSpec source, boolean isTable) {
    Set<String> known = new TreeSet<>(isTable ? TableFile.OPTIONS : LibsvmSamples.OPTIONS);
    known.add(Scaling.OPTION);
    known.add(ReadingVersion.OPTION);
    source.requireOptionsAmong(known);
  }

  static boolean isFirstReading(SourceSpec source) {
    return ReadingVersion.of(source) == ReadingVersion.V1;
  }

  private static boolean isScaled(SourceSpec source) {
    return Scaling.isEnabled(source, true);
  }
}
