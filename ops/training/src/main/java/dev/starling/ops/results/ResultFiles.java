package dev.starling.ops.results;

import dev.starling.baseline.Baselines;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.process.Versions;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.text.ProblemText;
import dev.starling.ops.text.SummaryText;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StalenessDetail;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Writes the result files of a run and prints its summary. Numbers are written after the models,
 * and plots last. Used by one thread.
 */
public final class ResultFiles {

  private final TrainRequest request;
  private final RunDirectory directory;
  private final Split split;
  private final MetricsSeries metrics;
  private final Outcome outcome;
  private final RunEvaluator evaluator;

  /** Null for a single learner. */
  private final StalenessDetail detail;

  private RunSummary summary;

  public ResultFiles(
      TrainRequest request,
      RunDirectory directory,
      Outcome outcome,
      Split split,
      MetricsSeries metrics,
      RunEvaluator evaluator) {
    this.request = request;
    this.directory = directory;
    this.split = split;
    this.metrics = metrics;
    this.outcome = outcome;
    this.evaluator = evaluator;
    detail = StalenessDetail.of(outcome.measured());
  }

  /** Writes the results that need no baselines. The last is the summary, which marks the end. */
  public void writeNumbers() {
    directory.write(directory.split(), split.text() + "\n");
    directory.write(directory.versions(), versions());
    directory.write(directory.metricsColumns(), MetricsCsv.dictionary(metrics.customMetrics()));
    List<String> clients = split.table() == null ? List.of() : split.table().clients();
    if (!clients.isEmpty()) {
      directory.writeClients(clients);
    }
    if (detail != null) {
      directory.writeStaleness(detail, clients);
    } else if (request.run().learners() == 1) {
      directory.writeStaleness(StalenessDetail.EMPTY, clients);
    }
    writeSummary(null);
  }

  /**
   * Writes or replaces {@code summary.json}.
   *
   * @param bounds the baselines; null until they have been computed
   */
  public void writeSummary(Baselines bounds) {
    summary = new SummaryJsonWriter(request, directory, outcome, metrics, evaluator).write(bounds);
  }

  /**
   * Prints the summary. Problems come first, and are repeated on standard error if they could be
   * missed.
   */
  public void print(Console console, PrintStream text) {
    if (request.json()) {
      console.result().print(SummaryJson.write(summary));
      console.result().flush();
    } else {
      text.print(console.alarming(ProblemText.of(summary)));
      text.print(SummaryText.of(summary, evaluator.model(), request.verbose()));
    }
    outcome.hashes().ifPresent(hashes -> text.println("hashes      " + hashes.text()));
    if (request.json() || console.needsCopyOfWarnings()) {
      ProblemText.lines(summary).forEach(console::note);
    }
  }

  public boolean hasDiverged() {
    return outcome.measured().hasDiverged();
  }

  /**
   * Draws the plots and the report, if a {@link ReportWriter} is on the class path. A JVM without
   * fonts cannot draw; that is reported but is no failure, because the run's numbers and models
   * have been written.
   */
  public void draw(CompletableFuture<Optional<ReportWriter>> report, PrintStream people) {
    try {
      report.join().ifPresent(writer -> writer.write(directory, reportInput()));
    } catch (UncheckedIOException cannotWrite) {
      throw cannotWrite;
    } catch (RuntimeException | LinkageError | InternalError cannotDraw) {
      people.println(
          "starling: no plots and no report.html, because this Java cannot draw ("
              + (cannotDraw instanceof CompletionException ? cannotDraw.getCause() : cannotDraw)
              + "): install fontconfig, HarfBuzz and a font");
    }
  }

  private String versions() {
    return Versions.text(request.run().seed())
        + KernelRecord.line()
        + TrainedData.line(evaluator.data())
        + outcome.hashes().map(RunHashes::lines).orElse("")
        + outcome.draws().map(DrawHashes::lines).orElse("");
  }

  private ReportInput reportInput() {
    return new ReportInput(
        summary,
        metrics,
        request.others(),
        split.table(),
        LearnerRow.of(outcome.measured(), split.table()),
        request.config().render(),
        versions(),
        request.command(),
        detail,
        split.notes(),
        evaluator.report(directory, outcome, summary, metrics.rows()));
  }

  /**
   * Deletes the files of a run that failed before it had results.
   *
   * @param reason the failure; an error while deleting is added to it as suppressed
   */
  public static void discard(RunDirectory directory, Throwable reason) {
    try {
      List<Path> files = directory.filesOfStart();
      for (int index = files.size() - 1; index >= 0; index--) {
        Files.deleteIfExists(files.get(index));
      }
    } catch (IOException fault) {
      reason.addSuppressed(fault);
    }
  }
}
