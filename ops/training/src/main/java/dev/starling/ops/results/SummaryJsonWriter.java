package dev.starling.ops.results;

import dev.starling.baseline.Baselines;
import dev.starling.config.Recipe;
import dev.starling.metrics.MetricsSeries;
import dev.starling.metrics.SettlingAnalysis;
import dev.starling.ops.process.Versions;
import dev.starling.ops.request.TrainRequest;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.Notice;
import dev.starling.summary.RunSummariser;
import dev.starling.summary.RunSummary;
import java.util.List;

/**
 * Completes the summary of a finished run and writes it to {@code summary.json}. {@link
 * RunSummariser} derives the measured keys; this class adds the sections that need the metrics
 * rows, the request or the saved model.
 */
public record SummaryJsonWriter(
    TrainRequest request,
    RunDirectory directory,
    Outcome outcome,
    MetricsSeries metrics,
    RunEvaluator evaluator) {
  /** The threshold of {@code accuracy.worstSecondsTo80}. */
  private static final double GOOD_ACCURACY = 0.8;

  /**
   * Returns the sections that need neither the data nor the configuration.
   *
   * @param baselines null if they have not been computed
   */
  public static RunSummary measured(Outcome outcome, MetricsSeries metrics, Baselines baselines) {
    return RunSummariser.summarise(
        outcome.measured(), Versions.starling(), metrics.worstSecondsTo(GOOD_ACCURACY), baselines);
  }

  /**
   * Replaces the file atomically, and returns what was written.
   *
   * @param baselines null if they have not been computed
   */
  RunSummary write(Baselines baselines) {
    List<Notice> notices =
        request.config().announced().stream()
            .map(each -> new Notice(each.key(), each.value(), each.reason()))
            .toList();
    RunSummary measured =
        measured(outcome, metrics, baselines).toBuilder()
            .settling(SettlingAnalysis.analyse(metrics.rows(), request.run()))
            .notices(notices.isEmpty() ? null : notices)
            .recipe(Recipe.of(request.config(), evaluator.optimizer()))
            .resumed(request.resumed().orElse(null))
            .build();
    RunSummary summary = evaluator.complete(measured, outcome, metrics.rows(), baselines);
    directory.writeSummary(summary);
    return summary;
  }
}
