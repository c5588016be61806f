package dev.starling.ops.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.RunConfig;
import dev.starling.measure.LearnerScore;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.request.TrainRequestBuilder;
import dev.starling.ops.terminal.Console;
import dev.starling.params.ParameterVector;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.SavedModel;
import dev.starling.sim.VirtualOptionsReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatestModelsTest {
  private static final long MILLISECOND = 1_000_000;
  private static final long MINUTE = 60_000 * MILLISECOND;

  @TempDir private Path folder;
  private final List<String> warnings = new ArrayList<>();
  private long nowNs;
  private int readings;

  @ParameterizedTest
  @ValueSource(strings = {"run.stages=1", "run.stages=2"})
  void shouldNotChangeTheResultsOfASimulation(String key) throws Exception {
    Path fast = simulate("fast", () -> 0, key);
    Path slow = simulate("slow", this::leap, key);

    List<Path> files = filesOf(fast);
    assertThat(filesOf(slow)).isEqualTo(files).contains(Path.of("model.npy"));
    for (Path file : files) {
      assertThat(slow.resolve(file)).hasSameBinaryContentAs(fast.resolve(file));
    }
  }

  @Test
  void shouldLeaveAModelThatOpensAndThatAnotherRunContinuesOnTheSameSplit() throws Exception {
    NanoClock ending =
        () -> {
          if (readings > 50) {
            throw new CancellationException();
          }
          return leap();
        };
    assertThatThrownBy(() -> simulate("ended", ending)).isInstanceOf(CancellationException.class);
    RunDirectory ended = RunDirectory.at(folder.resolve("ended"));

    assertThat(ended.hasSummary()).isFalse();
    assertThat(SavedModel.open(ended.model(3)).theta())
        .hasSameSizeAs(SavedModel.open(ended.root()).theta());
    Path next = simulate("next", () -> 0, "run.from=" + ended.root(), "run.seed=2");
    assertThat(RunDirectory.at(next).splitRows()).hasSameBinaryContentAs(ended.splitRows());
  }

  @Test
  void shouldSaveTheMedianLearnerAndKeepItsModelOnceAllHaveDiverged() {
    RunDirectory run = RunDirectory.at(folder);
    LatestModels latest = latest(3, () -> nowNs);
    latest.onScored(List.of(score(0, 0.9), score(1, 0.1), score(2, 0.5)));

    poll(latest, 10, 11, 12);
    poll(latest, Float.NaN, Float.NaN, Float.POSITIVE_INFINITY);

    assertThat(SavedModel.readTheta(run.model())).containsExactly(12);
    assertThat(SavedModel.readTheta(run.model(1))).containsExactly(11);
  }

  @Test
  void shouldSaveTheLearnersInTurnIfTheDiskIsSlow() {
    RunDirectory run = RunDirectory.at(folder);
    LatestModels latest = latest(3, () -> nowNs += 300 * MILLISECOND);

    poll(latest, 10, 11, 12);
    assertThat(run.model(2)).doesNotExist();
    nowNs += MINUTE;
    poll(latest, 20, 21, 22);

    assertThat(SavedModel.readTheta(run.model())).containsExactly(20);
    assertThat(SavedModel.readTheta(run.model(1))).containsExactly(11);
    assertThat(SavedModel.readTheta(run.model(2))).containsExactly(22);
  }

  @Test
  void shouldRemoveTheModelsThatTheEndHasNotReplaced() throws IOException {
    LatestModels latest = latest(2, () -> nowNs);
    poll(latest, 10, 11);

    latest.removeOutdated(BitSet.valueOf(new long[] {0b10}), false);

    assertThat(filesOf(folder)).containsExactly(Path.of("models", "0.npy"));
  }

  @Test
  void shouldWarnOnceAndGoOnIfAModelCannotBeWritten() throws IOException {
    Files.createFile(folder.resolve("models"));
    LatestModels latest = latest(1, () -> nowNs);

    poll(latest, 10);
    poll(latest, 20);

    assertThat(warnings).singleElement().asString().contains("cannot write", "0.npy");
    assertThat(SavedModel.readTheta(folder.resolve("model.npy"))).containsExactly(20);
  }

  /** A clock on which saves take no time, and a minute passes every few steps. */
  private long leap() {
    return ++readings / 10 * MINUTE;
  }

  private LatestModels latest(int learners, NanoClock clock) {
    return new LatestModels(
        RunDirectory.at(folder), learners, new SaveBudget(), () -> {}, warnings::add, clock);
  }

  /** Offers models of one parameter, a minute later. */
  private void poll(LatestModels latest, float... byLearner) {
    nowNs += MINUTE;
    try (ParameterVector model = ParameterVector.allocate(1)) {
      latest.poll(learner -> {
        model.set(0, byLearner[learner]);
        return model;
      });
    }
  }

  private static LearnerScore score(int learner, double accuracy) {
    return new LearnerScore(learner, 5, 1, accuracy, false);
  }

  private Path simulate(String name, NanoClock clock, String... more) throws InterruptedException {
    List<String> keys =
        new ArrayList<>(
            List.of(
                "data.source=digits",
                "run.model=mlp:8",
                "run.learners=4",
                "run.updates=20",
                "run.seed=1",
                "bounds.enabled=false",
                "output.report=false"));
    keys.addAll(List.of(more));
    RunConfig config = RunConfig.load(Optional.empty(), keys);
    TrainRequest request =
        TrainRequestBuilder.builder()
            .config(config)
            .run(config.describe("test"))
            .directory(folder.resolve(name))
            .quiet(true)
            .name("test")
            .others(List.of())
            .command("")
            .web(Optional.empty())
            .timeline(Optional.empty())
            .build();
    PrintStream none =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    Console console = new Console(none, none, 0);
    Interruption never = Interruption.none();
    Trainer trainer =
        new VirtualTrainer(
            request,
            VirtualOptionsReader.read(config.virtual(), request.run()),
            console,
            never,
            clock);
    var _ = new TrainingRun(request, trainer, () -> RunDisplay.NONE, console, never).execute();
    return request.directory();
  }

  private static List<Path> filesOf(Path run) throws IOException {
    try (Stream<Path> files = Files.walk(run)) {
      return files.filter(Files::isRegularFile).map(run::relativize).sorted().toList();
    }
  }
}
