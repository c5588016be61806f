package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.libsvm.LibsvmSamples;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.table.JoinedTable;
import dev.starling.data.table.TableFile;
import dev.starling.data.table.format.Note;
import dev.starling.data.table.format.PartFolder;
import dev.starling.data.table.format.PartTable;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.text.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An open table, set of tables per client, or LIBSVM file. Used by one thread.
 *
 * <p>The source option {@code reading=1} selects the first version's table preprocessing, on which
 * models from that version depend: no column is dropped, and {@link Scaling} scales the data.
 */
final class FileSamples {
  private final SourceSpec source;

  /** The preprocessing to apply; null to infer one. */
  private final DataSchema known;

  /** Null unless the source is in LIBSVM format. */
  private final TextFile text;

  private final TableInput input;

  private final List<Note> notesOnParts = new ArrayList<>();
  private final TableFile table;

  private FileSamples(DataSource data, DataSchema known) {
    this.source = data.spec();
    this.known = known;
    requireKnownOptions(source);
    if (isTable(source)) {
      input = data.hasClients() ? ClientFiles.join(data, known) : input(data.path(), source, known);
      text = null;
    } else if (data.hasParts()) {
      PartTable parts = parts(source, known);
      input = parts;
      text = parts.lines(notesOnParts, ReadingVersion.of(source));
    } else {
      text = text(data.path(), source, known);
      input = TableInput.of(text);
    }
    table = new TableFile(input);
  }

  /**
   * Opens a source for the duration of {@code action}.
   *
   * @param known the preprocessing to apply; null to infer one
   */
  static <T> T read(DataSource source, DataSchema known, Function<FileSamples, T> action) {
    FileSamples files = new FileSamples(source, known);
    try (files.table) {
      return action.apply(files);
    } catch (DataException error) {
      throw files.input.withOwnRows(error);
    }
  }

  /** Reads a file and splits it, by default with 70 % for training. */
  static DataSplit split(DataSource source, long seed) {
    DataSchema declared = declared(source.spec());
    if (declared != null || !isFirstReading(source.spec())) {
      return FileSplit.read(source, seed, declared, new byte[0]);
    }
    requireOneFile(source);
    List<String> notes = new ArrayList<>();
    return Scaling.apply(
        source.spec(),
        read(source, null, files -> SampleReader.split(files.samples(notes), seed, notes)));
  }

  /**
   * Reads an evaluation-only file. The result's training set is the same as its validation set.
   *
   * @param known the preprocessing to apply; null for the declared one, or else to fit one
   * @param stored the set of each sample; drawn instead if there is another number of samples
   */
  static DataSplit evaluationSets(DataSource source, long seed, DataSchema known, byte[] stored) {
    SourceSpec spec = source.spec();
    DataSchema schema = known == null ? declared(spec) : known;
    if (schema == null) {
      requireOneFile(source);
    }
    boolean scalesAfterwards = schema == null && isFirstReading(spec);
    boolean isScaled = schema == null && !scalesAfterwards && isScaled(spec);
    List<String> notes = new ArrayList<>();
    DataSplit data =
        read(
            source,
            schema,
            files -> {
              SampleFile all = files.samples(notes);
              boolean fitsCase =
                  schema == null && ReadingVersion.of(spec).has(ReadingRule.ANY_CASE);
              SampleFile file = fitsCase ? all.withCategoriesOf(row -> true, notes) : all;
              byte[] parts =
                  FileSplit.fits(stored, file)
                      ? stored
                      : HoldOut.evaluationParts(file.name(), file.size(), seed);
              DataSplit sets = SampleReader.evaluationSets(file, parts, schema, isScaled, notes);
              return ReadingVersion.of(spec).has(ReadingRule.WEIGHTED_TEST)
                  ? SampleWeights.ofEvaluationSets(sets, file)
                  : sets;
            });
    return scalesAfterwards ? Scaling.applyToEvaluationSets(spec, data) : data;
  }

  /** Returns the schema that the option {@code schema} names; null without the option. */
  private static DataSchema declared(SourceSpec source) {
    requireKnownOptions(source);
    SourceSpec file = source.beside("schema");
    if (file == null) {
      isScaled(source); // Refuses an invalid value before the file is read.
      return null;
    }
    for (String option : List.of("without", "categorical", "task", "classes", Scaling.OPTION)) {
      if (source.has(option)) {
        throw source.refused(
            "%s has no effect with a schema; edit the schema instead".formatted(option));
      }
    }
    return SchemaJson.read(file.path()).data();
  }

  /** See {@link TableFile#keepRelatingColumns}. */
  void keepRelatingColumns() {
    table.keepRelatingColumns();
  }

  SampleFile samples() {
    return samples(new ArrayList<>());
  }

  /**
   * Returns the samples.
   *
   * @param notes receives notes on what was inferred
   * @param excluded columns that are not features; "" for none
   */
  SampleFile samples(List<String> notes, String... excluded) {
    SourceSpec spec = input instanceof JoinedTable joined ? joined.options() : source;
    for (String column : excluded) {
      spec = spec.excluding(column);
    }
    if (!isTable(source)) {
      notes.addAll(Note.lines(notesOnParts));
      text.warning().ifPresent(notes::add);
      return known == null
          ? LibsvmSamples.of(text, spec)
          : LibsvmSamples.like(text, known, ReadingVersion.of(spec));
    }
    SampleFile samples = known == null ? table.open(spec, notes) : table.like(spec, known);
    notes.replaceAll(input::withOwnRows);
    if (input instanceof JoinedTable joined) {
      notes.addAll(0, Note.lines(joined.notes()));
    }
    return samples;
  }

  /** Returns the warnings on the files, after {@link #samples}, which apply under any schema. */
  List<Note> warnings() {
    return Stream.of(
            notesOnParts,
            table.notes(),
            input instanceof JoinedTable joined ? joined.notes() : List.<Note>of())
        .flatMap(List::stream)
        .filter(Note::isWarning)
        .toList();
  }

  /** Returns the joined tables; null unless the source has files per client. */
  JoinedTable joined() {
    return input instanceof JoinedTable joined ? joined : null;
  }

  /** Opens a table; {@code known} is null unless it is read under an existing schema. */
  static TableInput input(Path path, SourceSpec source, DataSchema known) {
    return TableInput.of(path, file -> text(file, source, known), ReadingVersion.of(source));
  }

  /** Opens the part files of a source in LIBSVM format. */
  static PartTable parts(SourceSpec source, DataSchema known) {
    return new PartTable(
        PartFolder.of(source.path(), ReadingVersion.of(source)), part -> text(part, source, known));
  }

  static TextFile text(Path file, SourceSpec source, DataSchema known) {
    if (!isTable(source) && ParquetFile.isParquet(file)) {
      throw new DataException(file + " is a Parquet file; expected LIBSVM format");
    }
    KindGuess.requireText(file);
    TextFile text = TextFile.of(file, source.option("encoding"));
    return known == null ? text : text.decodedFor(known);
  }

  private static void requireOneFile(DataSource source) {
    if (source.hasClients()) {
      throw new DataException(
          source.path() + " has the tables of several clients; expected a single table");
    }
  }

  static void requireKnownOptions(SourceSpec source) {
    Set<String> known = new TreeSet<>(isTable(source) ? TableFile.OPTIONS : LibsvmSamples.OPTIONS);
    known.add(Scaling.OPTION);
    known.add(ReadingVersion.OPTION);
    // The model adds this option to any file, though only a table has categories.
    known.add(SourceSpec.EMBED);
    source.requireOptionsAmong(known);
  }

  static boolean isTable(SourceSpec source) {
    return source.kind() == SourceKind.TABLE;
  }

  private static boolean isFirstReading(SourceSpec source) {
    return !ReadingVersion.of(source).has(ReadingRule.PREPROCESSING);
  }

  static boolean isScaled(SourceSpec source) {
    return Scaling.isEnabled(source, true);
  }
}
