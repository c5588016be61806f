package dev.starling.ops.resume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointImage;
import dev.starling.config.RunConfig;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedRunTest {
  /** "SLRN" in the upper half; the lower half is the version. */
  private static final long STATE_MAGIC = 0x4E524C53L << Integer.SIZE;

  @TempDir private Path folder;

  @Test
  void shouldResumeARunOfAnotherVersionWhoseFormatsAreKnown() throws IOException {
    assertThat(StoppedRun.find(runWithStateFormat(3)).resumed().orElseThrow().fromCheckpoint())
        .isEqualTo(1);
  }

  @Test
  void shouldTellTheLearnersHowManyUpdatesTheCheckpointsHold() throws IOException {
    assertThat(StoppedRun.find(runWithStateFormat(3)).run().checkpoints().fromUpdates())
        .isEqualTo(10);
  }

  @Test
  void shouldRefuseALearnerStateOfALaterFormat() throws IOException {
    Path run = runWithStateFormat(4);
    assertThatThrownBy(() -> StoppedRun.find(run))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("0-0.checkpoint", "has format 4", "reads format 3");
  }

  private Path runWithStateFormat(int version) throws IOException {
    RunDirectory directory = RunDirectory.create(folder.resolve("run"));
    RunConfig config =
        RunConfig.load(Optional.empty(), List.of("run.learners=2", "checkpoint.dir=saved"));
    directory.write(directory.config(), config.render());
    new ResumeNote("a-run", "0.0.1-other", 0, "", Optional.empty()).write(directory);
    long key = config.describe("a-run").key();
    CheckpointImage image = new CheckpointImage().begin(key, 0, 1, 1_000, 10);
    image.putLong(STATE_MAGIC | version);
    CheckpointFiles.ofRun(directory.root().resolve("saved"), "a-run", key).save(image.finish());
    return directory.root();
  }
}
