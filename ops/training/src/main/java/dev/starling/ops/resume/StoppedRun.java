package dev.starling.ops.resume;

import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.Checkpoints;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.stored.FormerEncoding;
import dev.starling.summary.ResumeSummary;
import dev.starling.summary.RunEnd;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.IoUtil;

/**
 * Loads what is needed to resume a stopped run: its configuration, each learner's latest
 * checkpoint, and the metrics up to the newest of those checkpoints. Stateless.
 */
public final class StoppedRun {
  private static final double NANOS = 1e9;
  private static final int REASONS_SHOWN = 5;

  private StoppedRun() {}

  /**
   * Loads the stopped run in {@code folder}.
   *
   * @throws IllegalArgumentException with the reason, if the run cannot be resumed
   * @throws UncheckedIOException if an existing file cannot be read
   */
  public static EarlierRun find(Path folder, RunStorage storage) {
    RunDirectory directory = RunDirectory.ofStopped(folder);
    ResumeNote note = ResumeNote.read(directory);
    requireUnfinished(directory);
    RunConfig config = RunConfig.open(directory, storage.data());
    RunDescription first = FormerEncoding.restore(directory, note.describe(config, directory));
    Checkpoints local = inside(directory, first.checkpoints().onOneMachine());
    boolean wasSavedHere =
        storage.equals(RunStorage.LOCAL)
            && Files.isDirectory(Path.of(local.directory(), first.id()));
    Checkpoints checkpoints = wasSavedHere ? local : inside(directory, first.checkpoints());
    if (storage.equals(RunStorage.LOCAL) || !first.isSavedOnNodes()) {
      requireCheckpoints(directory, checkpoints);
    }
    if (!first.churn().events().isEmpty()) {
      throw new IllegalArgumentException(
          folder + " cannot be resumed: it uses churn.events or churn.trace");
    }
    List<CheckpointSurvey> byNode = storage.checkpoints().apply(first.withCheckpoints(checkpoints));
    if (first.privacy().isEnabled() && byNode.stream().distinct().count() > 1) {
      throw new IllegalArgumentException(
          folder
              + " cannot be resumed: with privacy.epsilon, all nodes must share "
              + checkpoints.directory()
              + ", which records the budget that each learner has spent");
    }
    CheckpointSurvey survey = CheckpointSurvey.merge(byNode);
    List<String> damaged = survey.damaged();
    List<CheckpointSurvey.Header> found = survey.newest();
    if (found.isEmpty()) {
      if (damaged.isEmpty()) {
        requireCheckpoints(directory, checkpoints);
      }
      throw new IllegalArgumentException(
          folder
              + " cannot be resumed: "
              + (checkpoints.isOn() ? Path.of(checkpoints.directory(), first.id()) : "the store")
              + storage.where()
              + (damaged.isEmpty()
                  ? " holds no checkpoint of run " + first.id()
                  : " holds no intact checkpoint: " + damaged.get(0)));
    }
    double seconds =
        found.stream().mapToLong(CheckpointSurvey.Header::runNs).max().orElseThrow() / NANOS;
    List<MetricsRow> rows =
        Files.isRegularFile(directory.metrics()) ? directory.readMetrics() : List.of();
    long kept = found.stream().mapToLong(CheckpointSurvey.Header::updates).sum();
    double made = rows.isEmpty() ? 0 : rows.getLast().updatesMean() * first.learners();
    ResumeSummary resumed =
        new ResumeSummary(
            note.part() + 1,
            seconds,
            found.size(),
            first.learners() - found.size(),
            Math.max(0, Math.round(made) - kept));
    return new EarlierRun(
        directory,
        config,
        first.withCheckpoints(checkpoints.resumed(note.part() + 1, seconds).after(kept)),
        rows.stream().filter(row -> row.seconds() < seconds).toList(),
        Optional.of(resumed),
        lines(first, resumed, damaged, config));
  }

  /** Returns whether checkpoints would let a run go on. */
  public static boolean isResumable(RunDescription run) {
    return run.churn().events().isEmpty() && run.data().here().pipes().isEmpty();
  }

  /**
   * Removes the automatic checkpoints of a run that has finished and saved its model, and the
   * resume note if there are none. Privacy ledgers lie beside the run's folder, and stay.
   */
  public static void removeAutomaticCheckpoints(
      RunDirectory directory, RunDescription run, RunEnd end) {
    if (!run.checkpoints().isAutomatic() || !run.checkpoints().isOn()) {
      return;
    }
    File saved = Path.of(run.checkpoints().directory(), run.id()).toFile();
    if (!saved.exists() || (!end.isPremature() && Files.isRegularFile(directory.model()))) {
      IoUtil.delete(directory.resume().toFile(), true);
      IoUtil.delete(saved, true);
      // Fails unless the directory is empty.
      boolean _ = saved.getParentFile().delete();
    }
  }

  /** Resolves the checkpoint directory against the run directory. */
  static Checkpoints inside(RunDirectory directory, Checkpoints asked) {
    return inside(directory.root(), asked);
  }

  /** Resolves the checkpoint directory against {@code root}, which need not exist. */
  public static Checkpoints inside(Path root, Checkpoints asked) {
    return asked.isOn()
        ? asked.in(root.toAbsolutePath().resolve(asked.directory()).normalize().toString())
        : asked;
  }

  /** Returns messages about what is restored and what is lost. */
  private static List<String> lines(
      RunDescription run, ResumeSummary summary, List<String> damaged, RunConfig config) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "run %s resumes at %.1f s: %d of %d learners from their checkpoints%s; %d updates lost"
            .formatted(
                run.id(),
                summary.atSeconds(),
                summary.fromCheckpoint(),
                run.learners(),
                summary.fromPush() == 0
                    ? ""
                    : ", " + summary.fromPush() + " from the first pushes that reach them",
                summary.updatesLost()));
    if (run.privacy().isEnabled() && summary.fromPush() > 0) {
      lines.add("a learner whose node lacks its privacy ledger takes no further step of DP-SGD");
    }
    damaged.stream().limit(REASONS_SHOWN).map(reason -> "skipped " + reason).forEach(lines::add);
    lines.addAll(config.warnings(RunCommand.RESUME));
    if (damaged.size() > REASONS_SHOWN) {
      lines.add("skipped " + (damaged.size() - REASONS_SHOWN) + " more damaged checkpoints");
    }
    return lines;
  }

  private static void requireUnfinished(RunDirectory directory) {
    if (directory.hasSummary() && !directory.readSummary().run().isPremature()) {
      throw new IllegalArgumentException(
          "%s cannot be resumed: the run has already finished (%s)"
              .formatted(directory.root(), directory.readSummary().run().exit()));
    }
  }

  private static void requireCheckpoints(RunDirectory directory, Checkpoints checkpoints) {
    if (!checkpoints.isOn()) {
      throw new IllegalArgumentException(
          directory.root()
              + " cannot be resumed: its run saved no checkpoints (checkpoint.dir)"
              + (directory.hasSummary()
                  ? ""
                  : "; they begin after a minute. If it was submitted to a cluster: reattach with --cluster HOST"));
    }
  }
}
