package dev.starling.ops.training;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.client.StoredResults;
import dev.starling.cluster.messages.CoordinatorMessage.RunFile;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.process.ProcessMemory;
import dev.starling.ops.results.ModelFiles;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.results.SummaryJsonWriter;
import dev.starling.ops.resume.ResumeNote;
import dev.starling.ops.terminal.Console;
import dev.starling.python.PythonException;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.IoErrors;
import dev.starling.saved.SavedModel;
import dev.starling.summary.RunSummary;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Moves a run's directory through the nodes, from its submitter to the machine that fetches it. */
public record FetchedRun(ClusterClient cluster, RunDescription run, RunDirectory directory) {

  /** Returns the files with which another machine can complete the directory. */
  static List<RunFile> filesToSubmit(RunDirectory directory) {
    return directory.filesOfStart().stream().filter(Files::exists).map(FetchedRun::read).toList();
  }

  /** Writes the files of {@link #filesToSubmit}. */
  public void downloadSubmittedFiles() {
    StoredResults stored = cluster.stored(run.id());
    for (Path file : directory.filesOfStart()) {
      stored
          .copiesOf(file.getFileName().toString())
          .findFirst()
          .ifPresent(bytes -> directory.write(file, bytes));
    }
  }

  /** Returns the learning curve so far. Each node has the rows since it joined the run. */
  List<MetricsRow> curve() {
    SortedMap<Double, MetricsRow> rows = new TreeMap<>();
    String name = StoredOutcome.curveFile(run.checkpoints().part());
    cluster
        .stored(run.id())
        .copiesOf(name)
        .flatMap(bytes -> MetricsCsv.parse(Path.of(name), text(bytes)).stream())
        .forEach(row -> rows.put(row.seconds(), row));
    return List.copyOf(rows.values());
  }

  /** Writes the models, the curve and the nodes' scores, which need no data on this machine. */
  public RunSummary writeWithoutData(RunResult result, Console console) {
    double fromSeconds = run.checkpoints().fromSeconds();
    try (MetricsCsv metrics = directory.resumeMetrics(fromSeconds)) {
      curve().forEach(metrics::append);
      metrics.append(MetricsRow.of(result.progress(), run, ProcessMemory.now()).withoutRates());
    }
    RemoteCluster nodes = new RemoteCluster(cluster);
    Outcome outcome = Outcome.of(run, result, nodes.readLinks(run, result));
    LearnerModels models = new LearnerModels(directory, run.stages());
    nodes.readModels(result, models);
    models.finish(result.validation(), false);
    RunSummary summary =
        SummaryJsonWriter.measured(
            outcome, new MetricsSeries(run.id(), directory.readMetrics()), null);
    directory.writeSummary(summary);
    ResumeNote.markComplete(directory);
    FollowedRun.release(nodes, run, result, models, console);
    if (!result.failure().isEmpty()) {
      return summary;
    }
    try {
      new ModelFiles(directory, SavedModel.open(directory.model()).description())
          .writeForOthers(console.people());
    } catch (PythonException | IllegalArgumentException lacksCode) {
      console.note(
          "model.npy is not exported, because %s; to use it, name the model's code with --model"
              .formatted(lacksCode.getMessage()));
    }
    return summary;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static RunFile read(Path file) {
    byte[] bytes = IoErrors.get("cannot read " + file, () -> Files.readAllBytes(file));
    return new RunFile(file.getFileName().toString(), bytes);
  }
}
