package dev.starling.ops.command;

import dev.starling.config.RunConfig;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.UnknownDataException;
import dev.starling.data.drift.DriftCheck;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.sample.SplitPoints;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.HeldOutData;
import dev.starling.data.source.ShardedTable;
import dev.starling.model.Models;
import dev.starling.ops.options.TrainKeyOption;
import dev.starling.ops.results.TrainedData;
import dev.starling.run.RunDescription;
import dev.starling.run.RunModel;
import dev.starling.run.shard.TablePlan;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import dev.starling.saved.DataPlan;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelFinder;
import dev.starling.saved.SavedModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A saved model and the samples to evaluate it on.
 *
 * @param warnings reasons why the score may mislead, one line each
 */
record EvaluatedModel(SavedModel model, DataSet samples, List<String> warnings) {
  private static final String CONFIG = "config.conf";
  private static final String VERSIONS = "versions.txt";

  private EvaluatedModel(SavedModel model, DataSet samples) {
    this(model, samples, List.of());
  }

  /**
   * The command-line arguments; null where omitted.
   *
   * @param data the data source, which may differ from the run's
   * @param model the model specification, for a model file without metadata
   */
  record Wanted(Path file, SourceSpec data, String model, Long seed, DataPart part) {
    DataPart partOrTest() {
      return part == null ? DataPart.TEST : part;
    }
  }

  /**
   * Loads the model and the evaluation data.
   *
   * @throws RuntimeException with a one-line message if the model does not exist or the data does
   *     not match it
   */
  static EvaluatedModel find(Wanted wanted) {
    ModelFinder files = ModelFinder.of(wanted.file());
    Optional<Path> run = configOfRun(files.theta());
    if (files.description().isEmpty()) {
      return undescribed(wanted, files.theta(), run);
    }
    SavedModel model = SavedModel.open(wanted.file(), wanted.model());
    if (wanted.model() != null && !wanted.model().equals(model.description().model())) {
      throw new IllegalArgumentException(
          "--model is %s, but %s is %s: remove --model"
              .formatted(wanted.model(), wanted.file(), model.description().model()));
    }
    return withSamples(wanted, model, run);
  }

  /** Finds the run's configuration next to the model, or one level up for {@code models/}. */
  private static Optional<Path> configOfRun(Path theta) {
    Path folder = theta.toAbsolutePath().getParent();
    return Stream.of(folder, folder.getParent())
        .filter(candidate -> candidate != null)
        .map(candidate -> candidate.resolve(CONFIG))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /** Selects the samples: by default all rows of another file, or the run's own held-out set. */
  private static EvaluatedModel withSamples(
      Wanted wanted, SavedModel model, Optional<Path> config) {
    if (config.isEmpty() && wanted.data() == null) {
      throw new IllegalArgumentException(
          wanted.file() + " is not in a run directory: specify --data");
    }
    List<String> overrides = new ArrayList<>();
    override(overrides, TrainKeyOption.MODEL, model.kind());
    RunDescription run = describe(config, wanted, overrides);
    DataSource own = run.data().here();
    DataSchema known = model.description().data();
    if (config.isEmpty() || !(wanted.data() == null || wanted.data().namesSameData(own.name()))) {
      return ofOtherData(wanted, run, model);
    }
    requireUnmoved(own, config.get());
    Optional<StoredSplit> stored =
        StoredSplit.read(RunDirectory.at(config.get().getParent()))
            .filter(split -> wanted.seed() == null || split.isAskedFor(run));
    byte[] setOfRow = stored.map(StoredSplit::plan).orElse(DataPlan.NONE).setOfRow();
    DataPart part = wanted.partOrTest();
    if (run.data().placement().isLocal()) {
      return new EvaluatedModel(model, heldOut(run, part, known, setOfRow));
    }
    DataSplit split;
    DataSet samples;
    if (run.data().isSharded()) {
      ShardedTable table =
          ShardedTable.open(own, run.dataSeed(), run.from().isEmpty() ? null : known);
      SplitPoints points =
          stored
              .flatMap(StoredSplit::shards)
              .map(TablePlan.Counts::points)
              .orElseGet(table::points);
      split = table.readSample(points, known);
      samples = table.readSet(part.set(), points, known);
    } else {
      split = DataSources.open(own, run.dataSeed(), known, setOfRow);
      samples = part.of(split);
    }
    return new EvaluatedModel(
        model,
        samples,
        // No warning with an explicit seed: that user knows it draws a different split.
        wanted.seed() == null
            ? TrainedData.change(config.get().resolveSibling(VERSIONS), split).stream().toList()
            : List.of());
  }

  /** Throws what reading would, so that the exit code is the same, but with the remedy. */
  private static void requireUnmoved(DataSource source, Path config) {
    List<Path> missing = source.missingFiles();
    if (!missing.isEmpty()) {
      String line =
          "the run's data are no longer at %s: replace that path in data.source in %s, or evaluate on other data with --data"
              .formatted(missing.get(0), config);
      throw source.name().kind() == SourceKind.PATH
          ? new UnknownDataException(line)
          : new DataException(line);
    }
  }

  /**
   * Reads other data by the run's {@code data.reading}, so that a stored model keeps its scores.
   */
  private static EvaluatedModel ofOtherData(Wanted wanted, RunDescription run, SavedModel model) {
    DataSchema known = model.description().data();
    DataSource source = new DataSource(wanted.data());
    if (source.name().kind() == SourceKind.DATASET && wanted.part() == null) {
      return new EvaluatedModel(model, DataSources.readAll(source, known, warning -> {}));
    }
    if (!source.isTable()) {
      return new EvaluatedModel(
          model, wanted.partOrTest().of(DataSources.open(source, run.dataSeed(), known)));
    }
    String reading = ReadingVersion.of(run.data().source()).optionValue();
    DataSource table = new DataSource(source.withOptions(Map.of(ReadingVersion.OPTION, reading)));
    List<String> warnings = new ArrayList<>();
    DataSet samples;
    if (wanted.part() == null) {
      samples = DataSources.readAll(table, known, warnings::add);
    } else {
      samples = wanted.part().of(DataSources.open(table, run.dataSeed(), known));
      warnings.addAll(DataSources.unknownCategories(table, known));
      warnings.add(newSplitWarning(wanted.data()));
    }
    DriftCheck drift = new DriftCheck(known, model.description().knownProfile(), true);
    return new EvaluatedModel(model, samples, drift.add(samples).warnings(warnings));
  }

  /** A run's split depends on its seed, its options, its sharding and the order of the rows. */
  private static String newSplitWarning(SourceSpec table) {
    return ("the split of %s may differ from the run's, so the score may include training rows;"
            + " for the run's own sets, evaluate the run directory without --data, and if the"
            + " table has moved, replace its path in data.source in the run's %s")
        .formatted(table, CONFIG);
  }

  private static DataSet heldOut(
      RunDescription run, DataPart part, DataSchema known, byte[] setOfRow) {
    DataSplit sets = HeldOutData.open(run.data().here(), run.dataSeed(), known, setOfRow).sets();
    if (part == DataPart.TRAIN) {
      throw new IllegalArgumentException(
          "--part train: each node trained on its own local data, which is not available here");
    }
    return part.of(sets);
  }

  /** Loads a model without metadata, using the run's configuration or the options instead. */
  private static EvaluatedModel undescribed(Wanted wanted, Path theta, Optional<Path> config) {
    if (config.isEmpty() && (wanted.data() == null || wanted.model() == null)) {
      throw new IllegalArgumentException(
          wanted.file()
              + " is not in a run directory: specify the --data and --model used in"
              + " training");
    }
    List<String> overrides = new ArrayList<>();
    override(overrides, TrainKeyOption.DATA, wanted.data());
    override(overrides, TrainKeyOption.MODEL, wanted.model());
    RunDescription run = describe(config, wanted, overrides);
    DataSplit split = scaledForModel(run);
    ModelDescription description =
        ModelDescription.of(
            "", run.model(), RunModel.of(run, Optional.empty()), split.schema(), List.of());
    float[] values = SavedModel.readTheta(theta);
    if (values.length != description.parameters()) {
      throw new DataException(
          "%s has %d parameters, but %s on %s has %d"
              .formatted(
                  theta,
                  values.length,
                  run.model(),
                  run.data().source(),
                  description.parameters()));
    }
    return new EvaluatedModel(
        new SavedModel(theta, description, values),
        wanted.partOrTest().of(split),
        wanted.data() != null && new DataSource(wanted.data()).isTable()
            ? List.of(newSplitWarning(wanted.data()))
            : List.of());
  }

  /** Reads the data as training does: with the model's normalizer, if the model has one. */
  private static DataSplit scaledForModel(RunDescription run) {
    DataSource source = run.data().here();
    DataSplit plain = DataSources.open(source, run.dataSeed(), null);
    return Models.parse(run.model())
        .scaling()
        .map(scaling -> DataSources.open(source, run.dataSeed(), scaling.apply(plain.schema())))
        .orElse(plain);
  }

  private static RunDescription describe(
      Optional<Path> config, Wanted wanted, List<String> overrides) {
    List<String> all = new ArrayList<>(overrides);
    override(all, TrainKeyOption.SEED, wanted.seed());
    return RunConfig.loadToEvaluate(config, all).describe("evaluation");
  }

  private static void override(List<String> overrides, TrainKeyOption option, Object value) {
    if (value != null) {
      overrides.add(option.key() + "=" + value);
    }
  }
}
