package dev.starling.ops.results;

import dev.starling.data.DataSet;
import dev.starling.model.Evaluator;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelFinder;
import dev.starling.summary.NumberFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The model that a run with {@code run.from} continues. Finds the held-out rows on which that model
 * was trained, and compares it with the run's model on the others. Immutable.
 *
 * <p>The run's model is clearly worse if its loss is higher by two standard errors on the
 * validation and test rows together, and it is not clearly better on the validation rows alone.
 */
final class WarmStart {
  private static final String ADVICE = "give --validation and --test files of new rows";

  private final RunAssembly assembly;
  private final float[] theta;

  /** Empty if the start model has no record of its rows. */
  private final Optional<TrainedRows> trained;

  private final boolean hasSameData;
  private final double validationShare;
  private final double testShare;

  /** Reads the start model's record at once, because its directory may change during training. */
  WarmStart(RunAssembly assembly, float[] theta, String fingerprint) {
    this.assembly = assembly;
    this.theta = theta;
    Optional<RunDirectory> earlier = directoryOf(Path.of(assembly.description().from()));
    trained = earlier.flatMap(WarmStart::readRows);
    hasSameData =
        earlier.filter(run -> TrainedData.isSame(run.versions(), fingerprint)).isPresent();
    validationShare =
        trained
            .filter(any -> validates())
            .map(rows -> rows.shareOf(assembly.data().validation()))
            .orElse(0.0);
    testShare = trained.map(rows -> rows.shareOf(assembly.data().test())).orElse(0.0);
  }

  /** A renamed model or an archive may lie beside the files of another run. */
  static Optional<RunDirectory> directoryOf(Path from) {
    return ModelFinder.of(from)
        .description()
        .map(Path::toAbsolutePath)
        .flatMap(json ->
            Optional.of(RunDirectory.at(json.getParent()))
                .filter(run -> run.modelDescription().equals(json)));
  }

  static Optional<TrainedRows> readRows(RunDirectory run) {
    try {
      return TrainedRows.parse(Files.readAllBytes(run.trainedRows()));
    } catch (IOException noRecord) {
      return Optional.empty();
    }
  }

  float[] theta() {
    return theta;
  }

  Optional<TrainedRows> recordedRows() {
    return trained;
  }

  /** Returns the rows behind the start model, apart from this run's; empty if they are unknown. */
  Optional<TrainedRows> earlierRows() {
    return trained.or(() -> Optional.of(TrainedRows.NONE).filter(any -> hasSameData));
  }

  /** Returns the share of the test rows that the start model was trained on; null if unknown. */
  Double trainedTestShare() {
    return earlierRows().map(any -> testShare).orElse(null);
  }

  /**
   * Returns whether a model has a clearly higher loss than the start model on the held-out rows.
   * The test rows count too, because a small validation set shows nothing clearly, and one choice
   * by a clear margin hardly biases a score. They cannot overrule a clear gain in validation, since
   * they may stem from the start model's domain.
   */
  boolean isClearlyBetterThan(float[] later) {
    List<DataSet> validation =
        validates() ? fresh(assembly.screening().validation(), validationShare) : List.of();
    List<DataSet> all = new ArrayList<>(validation);
    all.addAll(fresh(assembly.screening().test(), testShare));
    return increase(later, all).isClearlyWorse() && !increase(later, validation).isClearlyBetter();
  }

  private boolean validates() {
    return assembly.description().data().source().validates();
  }

  private List<DataSet> fresh(DataSet set, double trainedShare) {
    return trainedShare == 0 ? List.of(set) : trained.orElseThrow().unseenOf(set).stream().toList();
  }

  private LossIncrease increase(float[] later, List<DataSet> sets) {
    return LossIncrease.of(
        sets.stream().flatMapToDouble(set -> increases(later, set)).toArray(),
        sets.stream().flatMapToDouble(set -> Arrays.stream(assembly.lossWeights(set))).toArray());
  }

  private DoubleStream increases(float[] later, DataSet set) {
    double[] before = Evaluator.lossesOf(assembly.model(), theta, set);
    double[] after = Evaluator.lossesOf(assembly.model(), later, set);
    return IntStream.range(0, set.size()).mapToDouble(row -> after[row] - before[row]);
  }

  /** Returns the start model's loss on the whole validation set, with the training weights. */
  double validationLoss() {
    DataSet rows = assembly.data().validation();
    return LossIncrease.of(
            Evaluator.lossesOf(assembly.model(), theta, rows), assembly.lossWeights(rows))
        .mean();
  }

  /** Returns why the held-out scores may not hold on fresh rows. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (earlierRows().isEmpty() && drawsTestSet(assembly.description())) {
      warnings.add(
          "the start model has no record of its training rows. If this table holds some of them, the test scores are too good and validation favours that model: "
              + ADVICE);
    }
    if (testShare > 0) {
      warnings.add(
          "the start model was trained on %s of the test rows, so the test scores may not hold on fresh rows"
              .formatted(NumberFormats.share(testShare)));
    }
    if (validationShare > 0) {
      warnings.add(
          "the start model was trained on %s of the validation rows, which favour it over later models: %s, or train without --from"
              .formatted(NumberFormats.share(validationShare), ADVICE));
    }
    return warnings;
  }

  private static boolean drawsTestSet(RunDescription run) {
    return !run.data().placement().isLocal()
        && run.data().source().option("test").isEmpty()
        && run.data().here().isTable();
  }
}
