package dev.starling.ops.resume;

import dev.starling.config.DataDownload;
import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.Checkpoints;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.RunSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds a run on a long-running cluster whose submitter exited before writing the results.
 * Stateless.
 *
 * <p>When training starts, the submitter prints the run's id and the command that reattaches. A
 * submitter that loses its terminal after reading the data stays until training starts, because the
 * nodes may need its files.
 */
public final class DetachedRun {
  private DetachedRun() {}

  /**
   * Finds the most recently started part of the run.
   *
   * @return empty if that part's results are already in the directory
   * @throws IllegalArgumentException with the reason, if the directory has no run to reattach to
   */
  public static Optional<EarlierRun> find(Path folder, DataDownload data) {
    RunDirectory directory = RunDirectory.ofStopped(folder);
    ResumeNote note = ResumeNote.read(directory);
    if (hasResults(directory, note.part())) {
      return Optional.empty();
    }
    RunConfig config = RunConfig.open(directory, data);
    RunDescription first = note.describe(config, directory);
    Checkpoints checkpoints = StoppedRun.inside(directory, first.checkpoints());
    List<MetricsRow> rows =
        Files.isRegularFile(directory.metrics()) ? directory.readMetrics() : List.of();
    double seconds = EarlierRun.lastSeconds(rows);
    return Optional.of(
        new EarlierRun(
            directory,
            config,
            first.withCheckpoints(
                note.resumed()
                    .map(from -> checkpoints.resumed(note.part(), from.atSeconds()))
                    .orElse(checkpoints)),
            rows,
            note.resumed(),
            rows.isEmpty()
                ? List.of()
                : List.of(
                    String.format(Locale.ROOT, "local metrics cover the first %.1f s", seconds))));
  }

  /**
   * Returns whether the results of {@code part} are complete. A summary alone does not show that:
   * it may belong to an earlier part, and earlier releases wrote it before the models. The note's
   * mark comes after them, and so does the report of a release that wrote no mark. An interrupted
   * run with a model counts as complete, because it resumes as a new part.
   */
  private static boolean hasResults(RunDirectory directory, int part) {
    if (!directory.hasSummary()) {
      return false;
    }
    RunSummary summary = directory.readSummary();
    int summarised = summary.resumed() == null ? 0 : summary.resumed().times();
    return summarised == part
        && ((summary.run().isInterrupted() && Files.isRegularFile(directory.model()))
            || ResumeNote.isComplete(directory)
            || Files.isRegularFile(directory.report()));
  }
}
