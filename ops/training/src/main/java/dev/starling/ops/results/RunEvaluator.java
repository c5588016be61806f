package dev.starling.ops.results;

import dev.starling.baseline.Baselines;
import dev.starling.config.RunConfig;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.keys.Keys;
import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Criterion;
import dev.starling.model.ModelSpec;
import dev.starling.ops.process.Versions;
import dev.starling.run.ModuleChecks;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TestPredictions;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ConsensusSummary;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.FitSummary;
import dev.starling.summary.ModelScore;
import dev.starling.summary.PrivacySummary;
import dev.starling.summary.Problem;
import dev.starling.summary.RateShortfall;
import dev.starling.summary.RunMeasurements;
import dev.starling.summary.RunSummary;
import dev.starling.summary.RunSummaryBuilder;
import dev.starling.summary.StartSummary;
import dev.starling.summary.WeightedMetrics;
import dev.starling.summary.WeightedScore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Adds the summary sections that need the test set, which this process has wherever the models were
 * trained. Used by one thread.
 */
public final class RunEvaluator {
  private static final int MAX_SEEN = 2_000;

  private final RunAssembly assembly;
  private final RunDescription run;
  private final ModelSpec kind;
  private EvaluationSet evaluationSet;
  private final String data;
  private Optional<Path> model = Optional.empty();
  private final Optional<DataSet> train;
  private final ClientEvaluator clients;
  private ClassesSummary classes;
  private ClassifierMetrics metrics;
  private Optional<String> optimizer = Optional.empty();
  private FitSummary fit;
  private WeightedScore weighted;
  private WeightedMetrics weightedMetrics;
  private final Optional<WarmStart> warmStart;
  private StartSummary start;
  private boolean isStartRestored;
  private final ModelNotes notes;
  private final SavedModelReport report;

  /** The test score of the saved model; null if there is none. */
  private ModelScore score;

  /** Those of the saved model; null if there is none. */
  private TestPredictions predictions;

  private Optional<Problem> silentLinks = Optional.empty();

  /** Creates the evaluator, which keeps a reference to the data of {@code assembly}. */
  public RunEvaluator(RunAssembly assembly) {
    this.assembly = assembly;
    run = assembly.description();
    DataSplit data = assembly.data();
    kind = assembly.model();
    this.data = assembly.dataFingerprint();
    warmStart = assembly.start().map(theta -> new WarmStart(assembly, theta, this.data));
    evaluationSet = new EvaluationSet(data.test(), data.schema().target());
    clients = new ClientEvaluator(assembly, evaluationSet);
    train = Optional.of(data.train()).filter(part -> !run.data().placement().isLocal());
    notes = new ModelNotes(assembly);
    report = new SavedModelReport(assembly, SystemNanoClock.INSTANCE);
  }

  /** Describes the model's own optimizer; empty without one, or before the model is evaluated. */
  Optional<String> optimizer() {
    return optimizer;
  }

  /** Returns the fingerprint of the run's data. */
  String data() {
    return data;
  }

  /**
   * Replaces the saved model by that of {@code run.from} if it is clearly worse, and records the
   * rows that it was trained on. Call before the model is exported or evaluated.
   */
  public void settleSavedModel(RunDirectory directory, Outcome outcome, RunConfig config) {
    if (!hasModel(directory, outcome)) {
      return;
    }
    if (warmStart.isPresent()
        && warmStart.get().isClearlyBetterThan(NpyFile.read(directory.model()))) {
      isStartRestored = mayRestoreStart(config);
      if (isStartRestored) {
        directory.writeModel(directory.model(), warmStart.get().theta());
      }
      notes.add(
          isStartRestored
              ? "training made the model clearly worse on the held-out rows, so the start model is saved; the learners' scores are those of models/. Add --set run.keep-best=off to save the trained model"
              : "the saved model is clearly worse than the start model on the held-out rows");
    }
    recordRows(directory, NpyFile.read(directory.model()));
  }

  /**
   * Records the data and the rows behind the models of a run in progress, so that a run that
   * continues one of them holds out no row that it was trained on.
   */
  public void describeLatestModel(RunDirectory directory) {
    directory.write(directory.versions(), Versions.text(run.seed()) + TrainedData.line(data));
    recordRows(directory);
  }

  /** Records the rows behind models that are saved as they are, without running the run's code. */
  public void recordRows(RunDirectory directory) {
    recordRows(directory, new float[0]);
  }

  /**
   * @param saved the model, which is only compared with the start model
   */
  private void recordRows(RunDirectory directory, float[] saved) {
    // Hashes would show who is in the data.
    if (!run.privacy().isEnabled()) {
      trainedRows(saved)
          .ifPresentOrElse(
              rows -> directory.write(directory.trainedRows(), rows.toBytes()),
              () -> IoUtil.delete(directory.trainedRows().toFile(), true));
    }
  }

  /** Returns empty if the record would lack rows: those of the start model, or of other nodes. */
  private Optional<TrainedRows> trainedRows(float[] saved) {
    Optional<TrainedRows> own =
        train
            .filter(any -> assembly.shards().isEmpty())
            .map(rows -> TrainedRows.of(rows, assembly.data().test()));
    if (warmStart.isEmpty()) {
      return own;
    }
    WarmStart from = warmStart.get();
    return Arrays.equals(saved, from.theta())
        ? from.recordedRows()
        : from.earlierRows().flatMap(earlier -> own.map(earlier::plus));
  }

  /** The start model has the lower loss, which says nothing of a target or of another score. */
  private boolean mayRestoreStart(RunConfig config) {
    boolean isAuto =
        config.derived().stream().anyMatch(each -> each.key().equals(Keys.KEEP_BEST.name()));
    return (run.limits().keepsBest() || isAuto)
        && !run.limits().until().isPresent()
        && run.limits().monitor().equals(Criterion.LOSS);
  }

  /** If all learners diverged, any saved model is from an earlier part of the run. */
  private static boolean hasModel(RunDirectory directory, Outcome outcome) {
    return outcome.measured().validation().stream().anyMatch(each -> !each.quarantined())
        && Files.isRegularFile(directory.model());
  }

  /**
   * Evaluates the saved models for the sections {@code classes}, {@code metrics}, {@code fit} and
   * {@code sites}.
   */
  public void evaluateSavedModel(RunDirectory directory, Outcome outcome) {
    if (hasModel(directory, outcome)) {
      model = Optional.of(directory.model());
      float[] theta = NpyFile.read(directory.model());
      ModelScore test = scoreOnTestSet(theta, outcome.predictions().filter(_ -> !isStartRestored));
      score = test;
      classes = test.classes();
      metrics = test.metrics();
      optimizer = ModuleChecks.describeOptimizer(assembly);
      clients.evaluate(directory, outcome);
      Optional<DataSet> seen = train.map(part -> part.sample(MAX_SEEN));
      fit =
          seen.map(part -> new EvaluationSet(part, evaluationSet.target()))
              .map(part -> FitSummary.of(part.evaluate(kind, theta), test))
              .orElse(null);
      weighted = weightedLoss(theta);
      weightedMetrics = weightedMetrics(theta);
      warmStart.ifPresent(from -> evaluateStart(from, theta));
      notes.inspect(kind, theta, seen.orElseGet(() -> assembly.data().test().sample(MAX_SEEN)));
      silentLinks = diagnoseLinks(outcome.measured(), theta);
    }
  }

  /**
   * @param made the predictions, if the learner's host has kept them. Those for a sharded table
   *     replace this process's sample of the test set.
   */
  private ModelScore scoreOnTestSet(float[] theta, Optional<TestPredictions> made) {
    DataSet test = assembly.data().test();
    predictions = made.orElseGet(() -> TestPredictions.of(kind, theta, test));
    if (made.isEmpty() && !TestPredictions.isComplete(test)) {
      return evaluationSet.evaluate(kind, theta);
    }
    float[] targets = predictions.targets();
    if (made.isPresent() && assembly.shards().isPresent()) {
      DataSet rows = new DataSet("the test set", 1, test.classes(), targets, targets);
      evaluationSet = new EvaluationSet(rows, evaluationSet.target());
    }
    return evaluationSet.evaluate(predictions.total(), targets, predictions.outputs());
  }

  private static Optional<Problem> diagnoseLinks(RunMeasurements measured, float[] theta) {
    return Optional.ofNullable(measured.host().transport())
        .filter(any -> new ConsensusSummary(measured.consensusRms()).showsDisagreement(theta))
        .flatMap(transport -> SilentLinkDiagnosis.of(transport, measured.last()));
  }

  /** Returns whether silent links left the learners with different models. */
  public boolean hasFailedBySilentLinks() {
    return silentLinks.isPresent();
  }

  private void evaluateStart(WarmStart from, float[] saved) {
    WeightedScore ofWeights = weightedLoss(from.theta());
    start =
        new StartSummary(
            Arrays.equals(saved, from.theta()),
            from.trainedTestShare(),
            ofWeights == null ? null : ofWeights.loss(),
            new EvaluationSet(assembly.data().test(), evaluationSet.target())
                .evaluate(kind, from.theta()));
    from.warnings().forEach(notes::add);
  }

  /**
   * Returns the first set that has sample weights, by its name. Held-out rows need not have any.
   */
  private Optional<Map.Entry<String, DataSet>> weightedSet() {
    DataSplit parts = assembly.data();
    return Stream.of(Map.entry("test", parts.test()), Map.entry("validation", parts.validation()))
        .filter(set -> set.getValue().weights() != null)
        .findFirst()
        .or(() ->
            train
                .filter(part -> part.weights() != null)
                .map(part -> Map.entry("training", part.sample(MAX_SEEN))));
  }

  /** Returns null for a run without weights. */
  private WeightedScore weightedLoss(float[] theta) {
    boolean isBalanced = run.data().areClassesBalanced();
    return weightedSet()
        .map(Map.Entry::getValue)
        .or(() -> Optional.of(assembly.data().test()).filter(any -> isBalanced))
        .map(samples -> WeightedScore.of(kind, theta, samples, isBalanced))
        .orElse(null);
  }

  /** Returns null for a run without sample weights. */
  private WeightedMetrics weightedMetrics(float[] theta) {
    return weightedSet()
        .map(set ->
            WeightedMetrics.of(
                set.getKey(), kind, theta, set.getValue(), evaluationSet.target(), metrics))
        .orElse(null);
  }

  /**
   * Returns the path of the saved model; empty before {@link #evaluateSavedModel}, or if there is
   * none.
   */
  Optional<Path> model() {
    return model;
  }

  /** Returns the model's part of the report; null if no model was saved. */
  ModelReport report(
      RunDirectory directory, Outcome outcome, RunSummary summary, List<MetricsRow> rows) {
    return score == null ? null : report.of(directory, score, predictions, outcome, summary, rows);
  }

  /** Returns the summary with the sections that need the test set, and with its problems. */
  RunSummary complete(
      RunSummary measured, Outcome outcome, List<MetricsRow> rows, Baselines baselines) {
    String target = evaluationSet.target().name();
    RunSummaryBuilder builder =
        measured.toBuilder()
            .metrics(metrics)
            .fit(fit)
            .weighted(weighted)
            .weightedMetrics(weightedMetrics)
            .start(start)
            .notes(notes.all())
            .updates(measured.updates().withEpochs(assembly.epochsPerUpdate()))
            .privacy(PrivacySummary.of(assembly, outcome.measured().host().isRealTime()))
            .sites(clients.summaries(baselines))
            .target(target.isEmpty() ? null : target);
    if (isStartRestored && measured.validation() != null) {
      builder.validation(
          measured.validation().withInitialModel(warmStart.orElseThrow().validationLoss()));
    }
    if (measured.accuracy() != null) {
      builder.classes(classes == null ? evaluationSet.classes() : classes);
    } else if (evaluationSet.target().isNumber() && !evaluationSet.target().isCustom()) {
      builder.rmse(spread(outcome, evaluationSet::rmse)).r2(spread(outcome, evaluationSet::r2));
    }
    RunSummary summary = builder.build();
    Optional<Problem> absence =
        AbsenceDiagnosis.of(
            run,
            outcome.measured().test(),
            outcome.measured().host(),
            outcome.measured().seconds());
    List<Problem> ofCluster = Stream.concat(absence.stream(), silentLinks.stream()).toList();
    List<Problem> problems =
        Stream.concat(
                RateShortfall.of(outcome.measured())
                    .filter(any -> ofCluster.isEmpty())
                    .map(RateShortfall::problem)
                    .stream(),
                Stream.ofNullable(
                        ProblemDetector.detect(summary, rows, run, evaluationSet, ofCluster))
                    .flatMap(List::stream))
            .toList();
    return summary.toBuilder().problems(problems.isEmpty() ? null : problems).build();
  }

  private static Spread spread(Outcome outcome, DoubleUnaryOperator ofLoss) {
    return Spread.of(outcome.measured().test(), score -> ofLoss.applyAsDouble(score.loss()));
  }
}
