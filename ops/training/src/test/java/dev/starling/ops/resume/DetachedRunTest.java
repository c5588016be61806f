package dev.starling.ops.resume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.DataDownload;
import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.Versions;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.ResumeSummary;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetachedRunTest {
  private static final ResumeSummary SECOND_PART = new ResumeSummary(1, 5.5, 3, 1, 17);

  @TempDir private Path folder;

  private RunDirectory directory;

  @BeforeEach
  void submit() {
    directory = RunDirectory.create(folder.resolve("run"));
    RunConfig config =
        RunConfig.load(Optional.empty(), List.of("run.learners=4", "checkpoint.dir=/tmp/saved"));
    directory.write(directory.config(), config.render());
    note(Optional.empty());
  }

  @Test
  void shouldGoOnWithTheCurvesThatAreThere() {
    write(row(4, 100), row(6, 300));
    EarlierRun run = DetachedRun.find(directory.root(), DataDownload.NONE).orElseThrow();

    assertThat(run.run().learners()).isEqualTo(4);
    assertThat(run.run().checkpoints().isResumed()).isFalse();
    assertThat(run.resumed()).isEmpty();
    assertThat(run.following(row(6, 300))).as("was the last before").isEmpty();
    assertThat(run.following(row(7, 400))).contains(row(7, 400));
    try (MetricsCsv metrics = run.openMetrics()) {
      metrics.append(row(7, 400));
    }
    assertThat(directory.readMetrics()).containsExactly(row(4, 100), row(6, 300), row(7, 400));
  }

  @Test
  void shouldBeThePartThatWasStartedLastWithWhatWasCountedBefore() {
    note(Optional.of(SECOND_PART));
    write(row(4, 100), row(6, 110));
    EarlierRun run = DetachedRun.find(directory.root(), DataDownload.NONE).orElseThrow();

    assertThat(run.run().checkpoints().part()).isEqualTo(1);
    assertThat(run.run().checkpoints().fromSeconds()).isEqualTo(5.5);
    assertThat(run.resumed()).contains(SECOND_PART);
    assertThat(run.following(row(7, 20))).contains(row(7, 120));
  }

  @Test
  void shouldNotBeFollowedOnceItsResultsAreThere() {
    summarise("interrupted", null);
    assertThat(DetachedRun.find(directory.root(), DataDownload.NONE))
        .as("its models wait")
        .isPresent();
    directory.writeModel(directory.model(), new float[1]);
    assertThat(DetachedRun.find(directory.root(), DataDownload.NONE))
        .as("goes on as a next part")
        .isEmpty();

    note(Optional.of(SECOND_PART));
    assertThat(DetachedRun.find(directory.root(), DataDownload.NONE))
        .as("of the part before")
        .isPresent();

    summarise("updates", SECOND_PART);
    assertThat(DetachedRun.find(directory.root(), DataDownload.NONE))
        .as("its models may be missing")
        .isPresent();

    directory.write(directory.report(), "<html>");
    assertThat(DetachedRun.find(directory.root(), DataDownload.NONE)).isEmpty();
  }

  @Test
  void shouldNotBeFollowedOnceItIsCompleteWithoutAReport() {
    note(Optional.of(SECOND_PART));
    summarise("updates", SECOND_PART);
    ResumeNote.markComplete(directory);

    assertThat(DetachedRun.find(directory.root(), DataDownload.NONE)).isEmpty();
    assertThat(ResumeNote.read(directory).resumed()).contains(SECOND_PART);
  }

  @Test
  void shouldFindARunThatAnotherVersionSubmitted() {
    // As the first releases wrote it, without a format.
    directory.write(directory.resume(), "id = a-run\nversion = \"0.0.1-other\"\npart = 0\n");
    assertThat(DetachedRun.find(directory.root(), DataDownload.NONE).orElseThrow().run().id())
        .isEqualTo("a-run");
  }

  @Test
  void shouldRefuseANoteOfALaterFormat() {
    directory.write(directory.resume(), "format = 2\nversion = \"9.0\"\n");
    assertThatThrownBy(() -> DetachedRun.find(directory.root(), DataDownload.NONE))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("resume.conf has format 2", "reads format 1", "Starling 9.0");
  }

  private void note(Optional<ResumeSummary> resumed) {
    int part = resumed.map(ResumeSummary::times).orElse(0);
    new ResumeNote("a-run", Versions.starling(), part, "", resumed, false).write(directory);
  }

  private void write(MetricsRow... rows) {
    try (MetricsCsv metrics = directory.openMetrics()) {
      List.of(rows).forEach(metrics::append);
    }
  }

  private static MetricsRow row(double seconds, long bytes) {
    return MetricsRow.at(seconds, seconds)
        .with(MetricsColumn.UPDATES_MIN, 1)
        .with(MetricsColumn.UPDATES_MAX, 9)
        .with(MetricsColumn.GOSSIP_RATE, 1.0)
        .with(MetricsColumn.GOSSIP_REQUIRED, 1.0)
        .with(MetricsColumn.GOSSIP_BYTES, bytes)
        .with(MetricsColumn.PUSHES_SENT, 5)
        .with(MetricsColumn.PUSHES_MIXED, 4)
        .with(MetricsColumn.PUSHES_PARTIAL, 0)
        .with(MetricsColumn.PUSHES_LOST, 1)
        .with(MetricsColumn.PUSHES_BUSY, 0)
        .with(MetricsColumn.FRAMES_DROPPED, 0);
  }

  private void summarise(String exit, ResumeSummary resumed) {
    RunIdentity run =
        new RunIdentity(
            "a-run", 7, "0.1.0", "cluster", 4, 1, 8, 20, exit, "digits", "softmax", "iid", "paced",
            null, null);
    directory.writeSummary(RunSummary.builder(run).resumed(resumed).build());
  }
}
