package dev.starling.ops.resume;

import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.config.DataDownload;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Access to the data and the checkpoints of a run, wherever its learners are.
 *
 * @param checkpoints returns one survey for each node
 * @param where words that follow the checkpoint directory in a message
 */
public record RunStorage(
    DataDownload data, Function<RunDescription, List<CheckpointSurvey>> checkpoints, String where) {
  /** The disk of this machine. */
  public static final RunStorage LOCAL =
      new RunStorage(DataDownload.NONE, RunStorage::surveyHere, "");

  private static List<CheckpointSurvey> surveyHere(RunDescription run) {
    CheckpointFiles store =
        CheckpointFiles.ofRun(Path.of(run.checkpoints().directory()), run.id(), run.key());
    return List.of(
        CheckpointSurvey.merge(
            IntStream.range(0, run.learners())
                .mapToObj(learner -> CheckpointSurvey.of(store, learner))
                .toList()));
  }
}
