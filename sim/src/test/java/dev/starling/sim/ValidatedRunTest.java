package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.config.RunConfig;
import dev.starling.learning.Learner;
import dev.starling.learning.settings.Anneal;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.RunProgress;
import dev.starling.recording.InputRecorder;
import dev.starling.recording.InputReplay;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import dev.starling.summary.RunEnd;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated runs on a small, noisy table with rare positives, which a network soon overfits. */
class ValidatedRunTest {
  private static final long SEED = 88;
  @TempDir private static Path folder;

  @BeforeAll
  static void writeTable() throws IOException {
    Random random = new Random(SEED);
    StringBuilder table = new StringBuilder("x,a,b,c,d,e,f,y\n");
    for (int row = 0; row < 1200; row++) {
      double x = random.nextGaussian();
      table.append(x);
      random.doubles(6).forEach(noise -> table.append(',').append(noise));
      table.append(x + random.nextGaussian() > 1.3 ? ",yes\n" : ",no\n");
    }
    Files.writeString(folder.resolve("noisy.csv"), table);
  }

  private static RunConfig config(String keys) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "data.source=" + folder.resolve("noisy.csv"),
                "run.seed=" + SEED,
                "run.learners=3",
                "steps.weight-decay=0"));
    all.addAll(List.of(keys.split(" ", -1)));
    return RunConfig.load(Optional.empty(), all);
  }

  private static VirtualOutcome simulate(String keys) {
    return simulate(config(keys), VirtualRunListener.NONE);
  }

  private static VirtualOutcome simulate(RunConfig config, VirtualRunListener listener) {
    return VirtualRun.run(
        RunAssembly.open(config.describe()),
        VirtualOptionsReader.read(config.virtual(), config.describe()),
        listener);
  }

  private static LearnerScore best(VirtualOutcome outcome) {
    return LearnerScore.bestValidated(outcome.measured().validation()).orElseThrow();
  }

  @Test
  void shouldEndWithTheBestModelWithoutChangingTheTraining() {
    VirtualOutcome last = simulate("run.updates=1500");
    VirtualOutcome kept = simulate("run.updates=1500 run.keep-best=on");
    LearnerScore best = best(kept);

    assertThat(kept.traceHash()).isEqualTo(last.traceHash());
    assertThat(best.best().updates()).isBetween(1L, 750L);
    assertThat(best.loss()).isCloseTo(best.best().loss(), within(1e-9));
    assertThat(kept.measured().test().get(0).loss())
        .isLessThan(last.measured().test().get(0).loss());
  }

  /** The updates are those of release 0.6.0. A validation of this table lasts several steps. */
  @Test
  void shouldCompleteAValidationThatACrashInterrupts() throws IOException {
    Random random = new Random(SEED);
    StringBuilder table = new StringBuilder("x,y\n");
    random.doubles(40_000).forEach(x -> table.append(x).append(x > 0.7 ? ",yes\n" : ",no\n"));
    Path file = Files.writeString(folder.resolve("long.csv"), table);

    VirtualOutcome outcome =
        simulate(
            "run.learners=8 run.model=logistic run.seconds=0.2 steps.batch=1024 run.keep-best=on"
                + " churn.mean-up=20ms churn.mean-down=2ms data.source="
                + file);

    assertThat(outcome.measured().validation().stream().map(score -> score.best().updates()))
        .containsExactly(33L, 18L, 29L, 12L, 13L, 44L, 25L, 13L);
  }

  @Test
  void shouldLetTheInitialAndTheLastModelCompete() {
    String keys = "run.learners=1 run.updates=5 run.keep-best=on steps.optimizer=adam steps.size=";
    assertThat(best(simulate(keys + 10)).best().updates()).isZero();
    assertThat(best(simulate(keys + 0.001)).best().updates()).isEqualTo(5);
  }

  @Test
  void shouldWeighTheValidationLossLikeTheTrainingLoss() {
    // Without x, no model has a balanced loss far below ln 2.
    LearnerScore best =
        best(
            simulate(
                "run.updates=200 run.keep-best=on run.model=logistic data.without=x data.class-weights=balanced"));
    assertThat(best.best().loss()).isGreaterThan(0.6).isNotCloseTo(best.loss(), within(1e-4));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.learners=1",
        "algorithm.name=anchored-gossip",
        "algorithm.name=primal-gossip machines.count=3",
        "algorithm.name=gossip",
        "algorithm.name=local-sgd",
        "algorithm.name=dsgd",
        "algorithm.name=swift",
        "clock.kind=paced",
        "steps.tau=4"
      })
  void shouldEndAllLearnersWithOneAnneal(String keys) {
    VirtualOutcome outcome = simulate("steps.schedule=plateau " + keys);
    RunProgress last = outcome.measured().last();

    assertThat(outcome.measured().end()).isEqualTo(RunEnd.UPDATES);
    assertThat(last.anneal().untilUpdates()).isBetween(50L, 2000L);
    assertThat(last.updatesMean())
        .isBetween((double) last.anneal().untilUpdates(), 1.2 * last.anneal().untilUpdates());
    assertThat(simulate("steps.schedule=plateau " + keys).measured().validation())
        .isEqualTo(outcome.measured().validation());
  }

  @ParameterizedTest
  @CsvSource({
    "run.seconds=0.1, SECONDS",
    "run.until=accuracy:0.6, ACCURACY",
    "run.patience=1, PATIENCE",
    "run.updates=50, UPDATES"
  })
  void shouldEndAtAnyOtherLimitBeforeThePlateau(String limit, RunEnd end) {
    VirtualOutcome outcome = simulate("steps.schedule=plateau measuring.evaluation=10ms " + limit);
    assertThat(outcome.measured().end()).isEqualTo(end);
    assertThat(outcome.measured().last().anneal()).isEqualTo(Anneal.NONE);
  }

  @Test
  void shouldPreferTheModelThatMetTheTargetToThatOfTheLowestLoss() {
    String keys =
        "run.until=accuracy:0.6 run.updates=100000 measuring.evaluation=2s run.keep-best=";
    VirtualOutcome overfitted = simulate(keys + "on");

    assertThat(overfitted.measured().end()).isEqualTo(RunEnd.ACCURACY);
    assertThat(overfitted.measured().test())
        .extracting(LearnerScore::loss)
        .isEqualTo(
            simulate(keys + "off").measured().test().stream().map(LearnerScore::loss).toList());
  }

  @Test
  void shouldWarmUpAndDecayBeforeTheCap() {
    StepSchedule schedule =
        config("steps.schedule=plateau run.updates=1000 steps.size=1")
            .describe()
            .steps()
            .optimizer()
            .schedule();
    assertThat(DoubleStream.of(0, 100, 750, 875, 1000).map(updates -> schedule.rateAt(updates, 0)))
        .containsExactly(0.05, 1.0, 1.0, 0.5, 0.0);
  }

  @Test
  void shouldTrainUnderAnAnnealAsUnderACapWithTheSameDecay() {
    String keys = "steps.schedule=plateau run.learners=1 run.keep-best=off";
    VirtualOutcome annealed =
        simulate(
            config(keys),
            new VirtualRunListener() {
              @Override
              public void onPlaced(VirtualCluster cluster) {
                cluster.learner(0).onAnneal(new Anneal(48, 64));
              }
            });
    assertThat(annealed.measured().test())
        .isEqualTo(simulate(keys + " run.updates=64").measured().test());
  }

  @Test
  void shouldReplayALearnerThroughItsAnneal() {
    RunConfig config = config("steps.schedule=plateau");
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    simulate(
        config,
        new VirtualRunListener() {
          private InputRecorder recorder;

          @Override
          public void onPlaced(VirtualCluster cluster) {
            recorder = new InputRecorder(Channels.newChannel(bytes), cluster.learner(0), 0);
            cluster.record(0, recorder);
          }

          @Override
          public void onStopped(Learner learner) {
            if (learner.id() == 0) {
              recorder.onEnd(learner);
            }
          }
        });

    RunAssembly assembly = RunAssembly.open(config.describe());
    try (Workspace workspace = assembly.newWorkspace()) {
      InputReplay.Result replay =
          InputReplay.run(
              new ByteArrayInputStream(bytes.toByteArray()),
              (id, incarnation) -> assembly.newLearner(id, incarnation, workspace));
      assertThat(replay.isEqual()).as(replay.difference()).isTrue();
    }
  }
}
