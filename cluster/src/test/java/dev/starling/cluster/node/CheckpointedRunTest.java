package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.cluster.messages.RunResult;
import dev.starling.config.RunConfig;
import dev.starling.learning.message.Counter;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.RunProgress;
import dev.starling.params.ParameterVector;
import dev.starling.run.Checkpoints;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import dev.starling.version.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs on a real node whose learners are saved on a real disk, and that go on after an end. */
class CheckpointedRunTest {
  private static final int LEARNERS = 5;
  private static final long UPDATES = 150;

  @TempDir private Path folder;

  @Test
  void shouldGoOnFromWhatWasOnDiskWhenEverythingEndedAtOnce() {
    RunDescription first = run("part", UPDATES, new Checkpoints(folder + "/running", 0.2));
    Path atTheEnd = folder.resolve("as-it-was");
    double seconds;
    try (ClusterNode node = TestRun.startNode(2)) {
      TestRun part = new TestRun();
      node.submit(first, part.events::add);
      RunProgress progress = part.awaitUpdates(UPDATES / 2);
      // What a kill would have left: each file whole, each of another moment.
      copy(folder.resolve("running"), atTheEnd);
      seconds = progress.elapsedSeconds();
      node.endRun("part");
      part.awaitEnd();
    }
    Checkpoints resumed = first.checkpoints().in(atTheEnd.toString()).resumed(1, seconds);
    try (ClusterNode node = TestRun.startNode(1)) {
      TestRun part = new TestRun();
      node.submit(first.withCheckpoints(resumed), part.events::add);
      RunProgress progress = part.awaitUpdates(1);
      assertThat(progress.updatesMin()).as("updates that came along").isGreaterThan(10);
      assertThat(progress.elapsedSeconds()).isGreaterThan(seconds);
      RunResult result = TestRun.resultOf(part.awaitEnd());
      assertThat(result.end()).isEqualTo(RunEnd.UPDATES);
      assertThat(result.test()).extracting(LearnerScore::updates).containsOnly(UPDATES);
      assertThat(total(result, LearnerCounter.UPDATES)).isEqualTo(UPDATES * LEARNERS);
      assertThat(total(result, LearnerCounter.STEPS)).isEqualTo(UPDATES * LEARNERS);
      requireNobodyAheadOfItsOrigin(node);
    }
    assertThat(ParameterVector.liveBytes()).isZero();
  }

  @Test
  void shouldSaveEverybodyWhenARunIsStoppedEarly() {
    RunDescription first = run("stopped", 100_000, new Checkpoints(folder.toString(), 3_600));
    Map<Integer, Long> made = new HashMap<>();
    try (ClusterNode node = TestRun.startNode(2)) {
      TestRun part = new TestRun();
      node.submit(first, part.events::add);
      part.awaitUpdates(20);
      node.endRun("stopped");
      RunResult result = TestRun.resultOf(part.awaitEnd());
      result.test().forEach(score -> made.put(score.learner(), score.updates()));
      assertThat(total(result, LaneCounter.CHECKPOINTS)).isBetween((long) LEARNERS, 2L * LEARNERS);
      // The node has not forgotten the learners of the first part.
      part = new TestRun();
      node.submit(first.withCheckpoints(first.checkpoints().resumed(1, 1)), part.events::add);
      assertThat(part.awaitUpdates(1).updatesMin())
          .isGreaterThanOrEqualTo(
              made.values().stream().mapToLong(Long::longValue).min().orElse(0));
      node.endRun("stopped");
      RunResult second = TestRun.resultOf(part.awaitEnd());
      assertThat(second.test())
          .allSatisfy(score ->
              assertThat(score.updates()).isGreaterThanOrEqualTo(made.get(score.learner())));
    }
  }

  @Test
  void shouldDateTheLastCheckpointByTheClockOfTheMetrics() {
    // A free-running lane leaves its stalls and evaluations out of its own time.
    RunDescription run =
        TestRun.describe("free", 2, Integer.MAX_VALUE)
            .withCheckpoints(new Checkpoints(folder.toString(), 3_600));
    try (ClusterNode node = TestRun.startNode(1)) {
      TestRun part = new TestRun();
      node.submit(run, part.events::add);
      part.awaitUpdates(200);
      node.endRun("free");
      RunResult result = TestRun.resultOf(part.awaitEnd());

      CheckpointSurvey saved =
          CheckpointSurvey.of(CheckpointFiles.ofRun(folder, run.id(), run.key()), 0);
      assertThat(saved.newest().get(0).runNs() / 1e9)
          .isGreaterThan(result.progress().elapsedSeconds());
    }
  }

  @Test
  void shouldResumeWithTheBestModelsAndTheAnneal() {
    // This weight decay keeps the loss from falling for long.
    RunDescription first =
        RunConfig.load(
                Optional.empty(),
                List.of(
                    "data.source=digits",
                    "run.model=softmax",
                    "run.learners=2",
                    "steps.weight-decay=0.2",
                    "steps.schedule=plateau",
                    "run.keep-best=on",
                    "clock.kind=paced",
                    "clock.update-rate=150",
                    "measuring.evaluation=20ms"))
            .describe("plateau")
            .withCheckpoints(new Checkpoints(folder.toString(), 0.1));
    try (ClusterNode node = TestRun.startNode(1)) {
      TestRun part = new TestRun();
      node.submit(first, part.events::add);
      Anneal anneal = part.await(progress -> progress.anneal().isPresent()).anneal();
      part.awaitUpdates(anneal.fromUpdates() + 15);
      node.endRun("plateau");
      RunResult stopped = TestRun.resultOf(part.awaitEnd());

      // From now on training only does harm, so a good model must come from a checkpoint.
      RunDescription second =
          first
              .withSteps(first.steps().withOptimizer(first.steps().optimizer().withWeightDecay(3)))
              .withCheckpoints(first.checkpoints().resumed(1, stopped.seconds()));
      RunResult resumed = TestRun.resultOf(new TestRun().run(node, second));

      assertThat(resumed.end()).isEqualTo(RunEnd.UPDATES);
      assertThat(resumed.validation())
          .hasSize(2)
          .allSatisfy(score -> {
            assertThat(score.updates()).isEqualTo(anneal.untilUpdates());
            assertThat(score.best().updates()).isBetween(1L, stopped.progress().updatesMax() + 10);
            assertThat(score.loss()).isCloseTo(score.best().loss(), within(1e-9));
          });
    }
    assertThat(ParameterVector.liveBytes()).isZero();
  }

  @Test
  void shouldGoOnWithoutCheckpointsWhereThereIsNoDirectory() throws IOException {
    Path taken = Files.writeString(folder.resolve("taken"), "a file, no directory");
    RunDescription run = run("refused", 60, new Checkpoints(taken.toString(), 0.1));
    try (ClusterNode node = TestRun.startNode(1)) {
      RunResult result = TestRun.resultOf(new TestRun().run(node, run));
      assertThat(result.end()).isEqualTo(RunEnd.UPDATES);
      assertThat(total(result, LaneCounter.CHECKPOINTS)).isPositive();
      assertThat(total(result, LaneCounter.CHECKPOINTS_FAILED)).isPositive();
    }
  }

  @Test
  void shouldGoOnWhereTheDiskIsFull() throws Exception {
    Path small = Files.createDirectory(folder.resolve("small"));
    assumeTrue(
        succeeds("mount", "-t", "tmpfs", "-o", "size=16k", "starling-test", small.toString()),
        "platform: needs the right to mount a file system");
    try (ClusterNode node = TestRun.startNode(1)) {
      RunDescription run = run("full", 60, new Checkpoints(small.toString(), 0.1));
      RunResult result = TestRun.resultOf(new TestRun().run(node, run));
      assertThat(result.end()).isEqualTo(RunEnd.UPDATES);
      assertThat(total(result, LaneCounter.CHECKPOINTS_FAILED)).isPositive();
    } finally {
      assertThat(succeeds("umount", small.toString())).isTrue();
    }
  }

  private static RunDescription run(String id, long updates, Checkpoints checkpoints) {
    return TestRun.describe(id, LEARNERS, "digits", TestRun.limits(updates, 0), TestRun.paced(50))
        .withCheckpoints(checkpoints);
  }

  private static void requireNobodyAheadOfItsOrigin(ClusterNode node) {
    long[] own = new long[LEARNERS];
    Map<Integer, long[]> known = new HashMap<>();
    node.readLearners(learner -> {
      own[learner.id()] = learner.versions().own();
      long[] versions = new long[LEARNERS];
      for (int k = 0; k < LEARNERS; k++) {
        versions[k] = learner.versions().of(k);
      }
      synchronized (known) {
        known.put(learner.id(), versions);
      }
    });
    assertThat(known).hasSize(LEARNERS);
    known.forEach((holder, versions) -> {
      for (int k = 0; k < LEARNERS; k++) {
        assertThat(versions[k]).as("learner %d of %d", holder, k).isLessThanOrEqualTo(own[k]);
        assertThat(Version.incarnation(own[k])).isEqualTo(1 << 12);
      }
    });
  }

  private static void copy(Path from, Path to) {
    try (Stream<Path> files = Files.list(from.resolve("part"))) {
      Path target = Files.createDirectories(to.resolve("part"));
      for (Path file : (Iterable<Path>) files::iterator) {
        if (file.toString().endsWith(".checkpoint")) {
          Files.copy(file, target.resolve(file.getFileName()));
        }
      }
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  private static boolean succeeds(String... command) throws IOException, InterruptedException {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException noSuchProgram) {
      return false;
    }
  }

  private static long total(RunResult result, Counter counter) {
    return result.progress().totals().get(counter);
  }
}
