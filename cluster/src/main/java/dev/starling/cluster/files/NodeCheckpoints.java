package dev.starling.cluster.files;

import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.run.RunDescription;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.slf4j.LoggerFactory;

/**
 * A node's automatic checkpoints. Those of a stopped or failed run outlive its results, so that the
 * run can be resumed after it has been fetched.
 *
 * @param root has a folder for each run
 */
public record NodeCheckpoints(Path root) {
  /** Bounds the runs that have checkpoints and are not in the queue. */
  static final int MAX_ENDED_RUNS = 10;

  /** Returns a run with this node's directory, if it leaves that to the nodes. */
  public RunDescription locate(RunDescription run) {
    return run.isSavedOnNodes() ? run.withCheckpoints(run.checkpoints().in(root.toString())) : run;
  }

  /** Finds the checkpoints of a run that this node can read, also in its {@code checkpoint.dir}. */
  public CheckpointSurvey survey(RunDescription run) {
    try {
      CheckpointFiles files = FileMessage.Store.of(run).on(this).open();
      return CheckpointSurvey.merge(
          IntStream.range(0, run.learners())
              .mapToObj(learner -> CheckpointSurvey.of(files, learner))
              .toList());
    } catch (IllegalArgumentException | UncheckedIOException unreadable) {
      LoggerFactory.getLogger(NodeCheckpoints.class)
          .warn("run {}: cannot use the checkpoints: {}", run.id(), unreadable.getMessage());
      return CheckpointSurvey.merge(List.of());
    }
  }

  public void delete(String runId) {
    folders(runId::equals).forEach(folder -> IoUtil.delete(folder, true));
  }

  /** Deletes the checkpoints of all but the queued runs and the {@value #MAX_ENDED_RUNS} latest. */
  public void evictBeside(List<String> queued) {
    folders(runId -> !queued.contains(runId))
        .sorted(Comparator.comparingLong(File::lastModified).reversed())
        .skip(MAX_ENDED_RUNS)
        .forEach(folder -> IoUtil.delete(folder, true));
  }

  private Stream<File> folders(Predicate<String> runIds) {
    return Stream.ofNullable(root.toFile().listFiles((_, name) -> runIds.test(name)))
        .flatMap(Stream::of);
  }
}
