package dev.starling.ops.resume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointImage;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.config.DataDownload;
import dev.starling.config.RunConfig;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedRunTest {
  /** "SLRN" in the upper half; the lower half is the version. */
  private static final long STATE_MAGIC = 0x4E524C53L << Integer.SIZE;

  @TempDir private Path folder;

  @Test
  void shouldResumeARunOfAnotherVersionWhoseFormatsAreKnown() throws IOException {
    assertThat(
            StoppedRun.find(runWithStateFormat(3), RunStorage.LOCAL)
                .resumed()
                .orElseThrow()
                .fromCheckpoint())
        .isEqualTo(1);
  }

  @Test
  void shouldTellTheLearnersHowManyUpdatesTheCheckpointsHold() throws IOException {
    assertThat(
            StoppedRun.find(runWithStateFormat(3), RunStorage.LOCAL)
                .run()
                .checkpoints()
                .fromUpdates())
        .isEqualTo(10);
  }

  @Test
  void shouldRefuseALearnerStateOfALaterFormat() throws IOException {
    Path run = runWithStateFormat(4);
    assertThatThrownBy(() -> StoppedRun.find(run, RunStorage.LOCAL))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("0-0.checkpoint", "has format 4", "reads format 3");
  }

  @Test
  void shouldResumeFromTheNewestCheckpointsOnAnyNode() throws IOException {
    EarlierRun run = StoppedRun.find(runWithStateFormat(3), onOwnDisks());

    assertThat(run.run().checkpoints().fromUpdates()).isEqualTo(200 + 30);
    assertThat(run.resumed().orElseThrow().fromCheckpoint()).isEqualTo(2);
  }

  @Test
  void shouldRefuseAPrivateRunWhoseNodesDoNotShareTheLedgers() throws IOException {
    Path run = runWithStateFormat(3, "privacy.epsilon=1", "run.updates=100");

    assertThatThrownBy(() -> StoppedRun.find(run, onOwnDisks()))
        .hasMessageContaining("all nodes must share");
  }

  private static RunStorage onOwnDisks() {
    return new RunStorage(
        DataDownload.NONE,
        run -> List.of(survey(0, 2, 200), survey(0, 1, 100), survey(1, 1, 30)),
        "");
  }

  private static CheckpointSurvey survey(int learner, long sequence, long updates) {
    return new CheckpointSurvey(
        List.of(new CheckpointSurvey.Header(learner, sequence, 1_000, updates)), List.of());
  }

  private Path runWithStateFormat(int version, String... keys) throws IOException {
    RunDirectory directory = RunDirectory.create(folder.resolve("run"));
    RunConfig config =
        RunConfig.load(
            Optional.empty(),
            Stream.concat(Stream.of("run.learners=2", "checkpoint.dir=saved"), Stream.of(keys))
                .toList());
    directory.write(directory.config(), config.render());
    new ResumeNote("a-run", "0.0.1-other", 0, "", Optional.empty(), false).write(directory);
    long key = config.describe("a-run").key();
    CheckpointImage image = new CheckpointImage().begin(key, 0, 1, 1_000, 10);
    image.putLong(STATE_MAGIC | version);
    CheckpointFiles.ofRun(directory.root().resolve("saved"), "a-run", key).save(image.finish());
    return directory.root();
  }
}
