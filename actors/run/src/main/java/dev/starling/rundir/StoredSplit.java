package dev.starling.rundir;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.starling.data.Deflated;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.TorchSpec;
import dev.starling.run.LocalSurvey;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TablePlan;
import dev.starling.saved.DataPlan;
import dev.starling.saved.IoErrors;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The split that a run has stored before its first step, in {@code split.json} and {@code
 * split.bin}. With the schema and the knots in {@code model.json}, it lets any later release read
 * the data as the run did. Runs of releases up to 0.7.0 have stored none. Immutable.
 */
public final class StoredSplit {
  private static final int FORMAT = 1;

  /** The source options that decide which rows are held out. */
  private static final Set<String> OPTIONS = Set.of("by", "holdout-by", "validation", "test");

  private static final JsonMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .defaultPrettyPrinter(
              new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")))
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** The JSON binding of {@code split.json}; {@code shards} is null unless the table is sharded. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SplitDocument(int format, Draw drawn, TablePlan.Counts shards, List<String> notes) {}

  /** The settings that determine a split. */
  record Draw(long seed, boolean local, Map<String, String> options) {
    static Draw of(RunDescription run) {
      SourceSpec source = run.data().source();
      Map<String, String> options = new TreeMap<>();
      OPTIONS.stream().filter(source::has).forEach(name -> options.put(name, source.option(name)));
      return new Draw(run.dataSeed(), run.data().placement().isLocal(), options);
    }
  }

  private final SplitDocument document;

  /** Has only the split. */
  private final DataPlan plan;

  private StoredSplit(SplitDocument document, DataPlan plan) {
    this.document = document;
    this.plan = plan;
  }

  /** Stores the split of a new run, whose {@code model.json} must have been written. */
  public static void write(RunDirectory directory, RunAssembly assembly) {
    RunDescription run = assembly.description();
    // The first reading version scales rounded values, which no schema reproduces to the bit.
    if (!ReadingVersion.of(run.data().source()).has(ReadingRule.PREPROCESSING)) {
      return;
    }
    directory.write(directory.splitRows(), Deflated.ofDraws(assembly.data().setOfRow()).bytes());
    SplitDocument document =
        new SplitDocument(
            FORMAT,
            Draw.of(run),
            run.data().isSharded() ? run.data().plan().counts() : null,
            assembly.data().notes());
    String json = MAPPER.writeValueAsString(document);
    // This file comes last, because readers take it to mean that the others exist.
    directory.write(directory.splitDescription(), json + "\n");
  }

  /**
   * Returns empty if the run has stored no split.
   *
   * @throws IllegalArgumentException naming the file, if it is damaged or of a later format
   */
  public static Optional<StoredSplit> read(RunDirectory directory) {
    if (!Files.isRegularFile(directory.splitDescription())) {
      return Optional.empty();
    }
    return Optional.of(
        new StoredSplit(
            parse(directory.splitDescription(), "describes the split", StoredSplit::document),
            parse(directory.splitRows(), "holds the split", StoredSplit::rows)));
  }

  private static SplitDocument document(Path file) throws IOException {
    SplitDocument document = MAPPER.readValue(Files.readString(file), SplitDocument.class);
    if (document == null || document.format() != FORMAT || document.notes() == null) {
      throw new IllegalArgumentException("it does not have format " + FORMAT);
    }
    return document;
  }

  private static DataPlan rows(Path file) throws IOException {
    Deflated rows = new Deflated(Files.readAllBytes(file));
    rows.inflated(); // Verifies the checksum.
    return DataPlan.NONE.withSplit(rows);
  }

  /**
   * Returns a stored run with the schema, knots, split and layout of θ that it has stored. Of the
   * runs without a split, those that surveyed their nodes have stored the other two.
   *
   * @throws IllegalArgumentException naming the file, if one is missing or damaged
   */
  public static RunDescription restore(RunDirectory directory, RunDescription run) {
    Optional<StoredSplit> stored = read(directory);
    if (stored.isEmpty() && !LocalSurvey.plans(run)) {
      return run;
    }
    ModelDescription model =
        parse(
            directory.modelDescription(),
            "holds the knots and categories",
            file -> ModelJson.read(Files.readString(file)));
    List<String> notes = stored.map(split -> split.document.notes()).orElse(List.of());
    DataPlan columns = DataPlan.of(model.data(), model.embeddings(), notes);
    TablePlan shards =
        stored
            .flatMap(StoredSplit::shards)
            .map(counts ->
                TablePlan.restore(
                    run.data().here(), run.dataSeed(), model.data(), !run.from().isEmpty(), counts))
            .orElse(TablePlan.NONE);
    return run.withModel(TorchSpec.nameOfStored(run.model(), model.definition()))
        .withData(
            run.data()
                .withDataPlan(
                    stored.map(split -> columns.withSplit(split.plan.split())).orElse(columns))
                .withPlan(shards));
  }

  /**
   * Like {@link #restore}, but leaves out what is too large to send to the nodes: first the split,
   * then everything. The nodes derive that again, and the run's fingerprint checks their result.
   */
  public static RunDescription restoreForNodes(RunDirectory directory, RunDescription run) {
    RunDescription restored = restore(directory, run);
    RunDescription.Data all = restored.data();
    return Stream.of(all, all.withDataPlan(all.dataPlan().withSplit(Deflated.NONE)))
        .filter(RunDescription.Data::fitsMessage)
        .findFirst()
        .map(restored::withData)
        .orElse(restored.withData(run.data()));
  }

  /** Returns a plan that has only the set of each row. */
  public DataPlan plan() {
    return plan;
  }

  /** Returns how a sharded table was cut; empty for other data. */
  public Optional<TablePlan.Counts> shards() {
    return Optional.ofNullable(document.shards());
  }

  /** Returns the seed and the column ("" for none) with which this split was drawn. */
  public Map<Key<?>, String> keys() {
    Draw drawn = document.drawn();
    return drawn == null
        ? Map.of()
        : Map.of(
            Keys.DATA_SEED,
            Long.toString(drawn.seed()),
            Keys.HOLDOUT_BY,
            drawn.options().getOrDefault("holdout-by", ""));
  }

  /** Returns whether a run has the seed and the options with which this split was drawn. */
  public boolean isAskedFor(RunDescription run) {
    return hasOptionsOf(run) && run.dataSeed() == document.drawn().seed();
  }

  /** Like {@link #isAskedFor}, with any seed. */
  public boolean hasOptionsOf(RunDescription run) {
    Draw asked = Draw.of(run);
    Draw drawn = document.drawn();
    return drawn != null
        && asked.local() == drawn.local()
        && asked.options().equals(drawn.options())
        && run.data().isSharded() == shards().isPresent();
  }

  private static <T> T parse(Path file, String purpose, IOFunction<Path, T> parser) {
    try {
      return parser.apply(file);
    } catch (IOException
        | UncheckedIOException
        | JacksonException
        | IllegalArgumentException fault) {
      String reason = fault instanceof IOException io ? IoErrors.reason(io) : fault.getMessage();
      throw new IllegalArgumentException(
          "%s, which %s of the run's data, cannot be read: %s"
              .formatted(file, purpose, reason.lines().findFirst().orElse("")),
          fault);
    }
  }
}
