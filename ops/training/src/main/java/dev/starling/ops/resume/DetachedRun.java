package dev.starling.ops.resume;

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
 * Finds a run on a standing cluster whose submitter ended before it had written the results.
 * Stateless.
 */
public final class DetachedRun {
  private DetachedRun() {}

  /**
   * Finds the part of the run that was started last.
   *
   * @return empty when its results are in the directory
   * @throws IllegalArgumentException when no run can be followed into this directory; the message
   *     says why
   */
  public static Optional<EarlierRun> find(Path folder) {
    RunDirectory directory = RunDirectory.ofStopped(folder);
    ResumeNote note = ResumeNote.read(directory);
    if (hasResults(directory, note.part())) {
      return Optional.empty();
    }
    RunConfig config = RunConfig.load(Optional.of(directory.config()), List.of());
    RunDescription first = config.describe(note.id()).with(note.data());
    Checkpoints checkpoints = StoppedRun.inside(directory, first.checkpoints());
    List<MetricsRow> rows =
        Files.isRegularFile(directory.metrics()) ? directory.readMetrics() : List.of();
    double seconds = EarlierRun.lastSeconds(rows);
    return Optional.of(
        new EarlierRun(
            directory,
            config,
            first.with(
                note.resumed()
                    .map(from -> checkpoints.resumed(note.part(), from.atSeconds()))
                    .orElse(checkpoints)),
            rows,
            note.resumed(),
            rows.isEmpty()
                ? List.of()
                : List.of(String.format(Locale.ROOT, "its curves are here up to %.1f s", seconds)),
            true));
  }

  /**
   * A summary may be that of a part before; and one that is of this part was written before the
   * models, which the report follows. A run that was stopped on request goes on as a next part.
   */
  private static boolean hasResults(RunDirectory directory, int part) {
    if (!directory.hasSummary()) {
      return false;
    }
    RunSummary summary = directory.readSummary();
    int summarised = summary.resumed() == null ? 0 : summary.resumed().times();
    return summarised == part
        && (summary.run().isInterrupted() || Files.isRegularFile(directory.report()));
  }
}
