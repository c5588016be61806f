package dev.starling.ops.results;

import dev.starling.data.DataSet;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.ops.predict.PermutationImportance;
import dev.starling.ops.terminal.ShellWord;
import dev.starling.run.BestModel;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TestPredictions;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/** Gathers the {@link ModelReport} of a run's saved model. Used by one thread. */
final class SavedModelReport {
  /** A training step costs about three forward passes. */
  private static final int PASSES_PER_STEP = 3;

  /** If passes over so few rows take too long, a pass over all of them need not be timed. */
  private static final int PROBE_ROWS = 32;

  private final RunAssembly assembly;
  private final RunDescription run;
  private final NanoClock clock;
  private final long startNs;

  /** Starts to count the command's time, which thus leaves out the reading of the data. */
  SavedModelReport(RunAssembly assembly, NanoClock clock) {
    this.assembly = assembly;
    this.clock = clock;
    run = assembly.description();
    startNs = clock.nanoTime();
  }

  /**
   * Returns the report of the model in {@code directory}.
   *
   * @param test that model's score on the test set
   */
  ModelReport of(
      RunDirectory directory,
      ModelScore test,
      TestPredictions predictions,
      Outcome outcome,
      RunSummary summary,
      List<MetricsRow> rows) {
    NamedScore saved = new NamedScore("saved model", test);
    boolean isRealTime = outcome.measured().host().isRealTime();
    boolean keepsBest = BestModel.isKeptIn(run);
    boolean isStartSaved = summary.start() != null && summary.start().saved();
    LossCurves.Saved origin =
        isStartSaved
            ? LossCurves.Saved.START
            : keepsBest ? LossCurves.Saved.EARLY_STOPPED : LossCurves.Saved.LAST;
    List<NamedScore> scores = new ArrayList<>(List.of(saved));
    if (summary.start() != null) {
      scores.add(new NamedScore("start model", summary.start().test()));
    }
    saved.constant().ifPresent(scores::add);
    ModelReport report =
        ModelReport.of(assembly.data().schema().target(), "the test set", scores)
            .withNotes(notes(summary))
            .withCurve(
                LossCurves.ofRun(rows, summary.validation(), origin, keepsBest && isRealTime));
    if (run.privacy().isEnabled()) {
      return report;
    }
    float[] theta = NpyFile.read(directory.model());
    if (test.classes() != null || test.rmse() != null) {
      report = report.withPredictions(RowPredictions.of(predictions));
    }
    if (assembly.data().test().dataset() != null) {
      return report; // Its samples have no columns.
    }
    return report.withImportances(
        importances(theta, isRealTime, summary),
        "starling evaluate " + ShellWord.of(directory.root().toString()) + " --importance");
  }

  private List<String> notes(RunSummary summary) {
    List<String> notes = new ArrayList<>();
    if (summary.weighted() != null) {
      notes.add(
          "The run has class or sample weights, which these scores ignore. The weighted loss is %s, and %s for a constant prediction."
              .formatted(
                  NumberFormats.precise(summary.weighted().loss()),
                  NumberFormats.precise(summary.weighted().lossOfConstant())));
    }
    if (summary.weightedMetrics() != null) {
      notes.add("The saved model has " + summary.weightedMetrics().describe() + ".");
    }
    if (run.privacy().isEnabled()) {
      notes.add(
          "Under DP-SGD, the report has no training loss and no figures of single rows or columns.");
    }
    return notes;
  }

  /**
   * Returns null if the measurement would take too long. A simulation counts work instead of time,
   * so that its report depends only on its seed.
   */
  private ColumnImportances importances(float[] theta, boolean isRealTime, RunSummary summary) {
    DataSet test = assembly.data().test();
    if (isRealTime && test.size() > PROBE_ROWS) {
      try (PermutationImportance probe = importanceOn(test.sample(PROBE_ROWS), theta)) {
        if (!hasTimeFor(probe)) {
          return null;
        }
      }
    }
    try (PermutationImportance importance = importanceOn(test, theta)) {
      boolean isAffordable = isRealTime ? hasTimeFor(importance) : hasWorkFor(importance, summary);
      return isAffordable ? importance.measure() : null;
    }
  }

  private PermutationImportance importanceOn(DataSet rows, float[] theta) {
    return new PermutationImportance(
        assembly.model(), theta, assembly.data().schema(), rows, PermutationImportance.SEED);
  }

  private boolean hasTimeFor(PermutationImportance importance) {
    long spentNs = clock.nanoTime() - startNs;
    // The first pass also loads and compiles code.
    importance.timePassNs(clock);
    return ImportanceBudget.allows(
        importance.passes(), (double) importance.timePassNs(clock), (double) spentNs);
  }

  /** Counts the work in rows that pass through the model. */
  private boolean hasWorkFor(PermutationImportance importance, RunSummary summary) {
    double steps = (double) summary.updates().total() * run.steps().perUpdate();
    double spentRows = PASSES_PER_STEP * steps * run.steps().batch();
    return ImportanceBudget.allows(importance.passes(), importance.rows(), spentRows);
  }
}
