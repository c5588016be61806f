package dev.starling.ops.results;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.measure.LearnerScore;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.FitSummary;
import dev.starling.summary.ModelScore;
import dev.starling.summary.RunSummary;
import dev.starling.summary.RunSummaryBuilder;
import dev.starling.summary.Spread;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;

/**
 * Says what the models of a run are worth: holds their scores against the test part, which this
 * process has whatever node they were trained on. Used by one thread.
 */
public final class RunEvaluator {
  private static final int MAX_SEEN = 2_000;

  private final RunDescription run;
  private final ModelSpec kind;
  private final EvaluationSet evaluationSet;
  private final String data;
  private Optional<Path> model = Optional.empty();
  private final Optional<DataSet> train;
  private ClassesSummary classes;
  private FitSummary fit;

  /**
   * @param data is kept
   */
  public RunEvaluator(RunDescription run, DataSplit data) {
    this.run = run;
    // Now, for a file that the name speaks of may change while learners train.
    kind = Models.parse(run.model());
    this.data = DataFingerprint.of(data, !run.data().placement().isLocal());
    evaluationSet = new EvaluationSet(data.test(), data.schema().target());
    train = Optional.of(data.train()).filter(part -> !run.data().placement().isLocal());
  }

  /** By which the data of the run are known again. */
  String data() {
    return data;
  }

  /** Looks at the model that stands for all, once that is written: at its classes, and its fit. */
  public void look(RunDirectory directory, Outcome outcome) {
    // Without a sound learner it is one that an earlier part of the run has left, if any.
    boolean isOfThisRun =
        outcome.measured().validation().stream().anyMatch(each -> !each.quarantined());
    if (isOfThisRun && Files.isRegularFile(directory.model())) {
      model = Optional.of(directory.model());
      float[] theta = NpyFile.read(directory.model());
      ModelScore test = evaluationSet.judge(kind, theta);
      classes = test.classes();
      fit = train.map(part -> FitSummary.of(seen(part).judge(kind, theta), test)).orElse(null);
    }
  }

  /** Some samples of the training part, from all over it. */
  private EvaluationSet seen(DataSet part) {
    int most = Math.min(part.size(), MAX_SEEN);
    int[] rows = new int[most];
    Arrays.setAll(rows, row -> (int) ((long) row * part.size() / most));
    return new EvaluationSet(part.subset(rows), evaluationSet.target());
  }

  /** The model that stands for all; empty as long as it is not known, and where there is none. */
  Optional<Path> model() {
    return model;
  }

  /**
   * Adds what follows from the scores of all learners.
   *
   * @param rows of the run's curves
   */
  RunSummary judge(RunSummary measured, Outcome outcome, List<MetricsRow> rows) {
    String target = evaluationSet.target().name();
    RunSummaryBuilder judged =
        measured.toBuilder().fit(fit).target(target.isEmpty() ? null : target);
    if (measured.accuracy() != null) {
      judged.classes(classes == null ? evaluationSet.classes() : classes);
    } else if (evaluationSet.target().isNumber()) {
      judged.rmse(spread(outcome, evaluationSet::rmse)).r2(spread(outcome, evaluationSet::r2));
    }
    RunSummary summary = judged.build();
    return summary.toBuilder()
        .problems(ProblemDetector.judge(summary, rows, run, evaluationSet))
        .build();
  }

  private static Spread spread(Outcome outcome, DoubleUnaryOperator ofLoss) {
    return Spread.of(
        outcome.measured().test().stream()
            .filter(score -> !score.quarantined())
            .mapToDouble(LearnerScore::loss)
            .map(ofLoss)
            .toArray());
  }
}
