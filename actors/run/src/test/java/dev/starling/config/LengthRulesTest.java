package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.learning.settings.StepSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LengthRulesTest {
  @TempDir private static Path folder;

  /** Has 140,000 training rows. */
  private static String large;

  @BeforeAll
  static void writeTable() throws IOException {
    large =
        "data.source="
            + Files.writeString(folder.resolve("t.csv"), "x,y\n" + "1,a\n2,b\n".repeat(100_000));
  }

  private static RunConfig load(String... keys) {
    return RunConfig.load(Optional.empty(), List.of(keys));
  }

  private static long updates(String... keys) {
    return load(keys).describe().limits().updates();
  }

  @Test
  void shouldEndACosineWithAWarmUpAtTheStatedLength() {
    var steps =
        RunConfig.load(Optional.empty(), List.of("steps.schedule=warmup-cosine", "run.updates=700"))
            .describe()
            .steps();

    assertThat(steps.schedule()).isEqualTo("warmup-cosine");
    assertThat(steps.optimizer().schedule().horizonUpdates()).isEqualTo(700);
  }

  @Test
  void shouldMultiplyTheRateAtEachMilestoneAsMultiStepLr() {
    List<String> keys =
        List.of(
            "steps.schedule=multistep",
            "run.updates=100",
            "steps.size=1",
            "steps.gamma=0.5",
            "steps.milestones=[0.3, 0.6, 0.8]");
    StepSchedule schedule =
        RunConfig.load(Optional.empty(), keys).describe().steps().optimizer().schedule();

    assertThat(IntStream.of(0, 29, 30, 59, 60, 80, 100).mapToDouble(at -> schedule.rateAt(at, 0)))
        .containsExactly(1.0, 1.0, 0.5, 0.5, 0.25, 0.125, 0.125);
  }

  @Test
  void shouldRefuseToStopEarlyWithoutAValidationSet() {
    List<String> keys = List.of("data.validation=none", "run.patience=3");

    assertThatThrownBy(() -> RunConfig.load(Optional.empty(), keys).describe())
        .hasMessageContaining("data.validation = none leaves no rows");
  }

  @Test
  void shouldShareTwentyEpochsAmongTheLearnersDownTo2000UpdatesEach() {
    assertThat(updates(large, "run.learners=1")).isEqualTo(20 * 140_000 / 64);
    assertThat(updates(large, "run.learners=2")).isEqualTo(20 * 140_000 / 64 / 2);
    assertThat(updates(large, "run.learners=64")).isEqualTo(2000);
  }

  @Test
  void shouldConvertStatedEpochsWithTheBatchSizeAndTau() {
    assertThat(updates(large, "run.epochs=0.5", "run.learners=2", "steps.batch=100", "steps.tau=5"))
        .isEqualTo(70);
  }

  @Test
  void shouldLowerTheWeightDecayOfALargeTable() {
    assertThat(load(large).text("steps.weight-decay")).isEqualTo("0.013");
  }

  @Test
  void shouldKnowTheLengthOfAStoredRunWhoseDataAreGone() throws IOException {
    RunConfig first = load(large);
    Path stored =
        Files.writeString(folder.resolve("run.conf"), first.render().replace("t.csv", "gone.csv"));

    assertThat(RunConfig.load(Optional.of(stored), List.of()).describe().limits())
        .isEqualTo(first.describe().limits());
  }

  @ParameterizedTest
  @CsvSource({
    "run.seed=1, true",
    "run.patience=3, true",
    "run.epochs=2, false",
    "run.updates=50, false",
    "run.mean-updates=50, false",
    "run.until=accuracy:0.9, false",
    "data.source=digits, false"
  })
  void shouldKeepTheBestModelOfALargeTableUnlessItsEndIsStated(String key, boolean keepsBest) {
    assertThat(load(large, key).describe().limits().keepsBest()).isEqualTo(keepsBest);
  }

  @ParameterizedTest
  @CsvSource({
    "run.seed=1, plateau",
    "run.seconds=60, plateau",
    "run.epochs=2, cosine",
    "run.updates=50, cosine",
    "run.model=mlp:64, cosine"
  })
  void shouldGiveTabularThePlateauScheduleAlsoWhenItIsStored(String key, String schedule)
      throws IOException {
    RunConfig first = load(large, "run.model=tabular", key);
    Path stored = Files.writeString(folder.resolve("tabular.conf"), first.render());

    assertThat(first.text("steps.schedule")).isEqualTo(schedule);
    assertThat(RunConfig.load(Optional.of(stored), List.of()).describe())
        .isEqualTo(first.describe());
  }

  @Test
  void shouldKeepTheLastModelInAnExperiment() {
    assertThat(ExperimentConfig.load(List.of(large)).describe().validatesBySteps()).isFalse();
  }

  @Test
  void shouldCapAPlateauScheduleAtTwentyDefaultLengthsOrAtTheStatedLength() {
    assertThat(updates("steps.schedule=plateau")).isEqualTo(20 * 2000);
    assertThat(updates("steps.schedule=plateau", "run.updates=70")).isEqualTo(70);
    assertThat(updates(large, "steps.schedule=plateau", "run.epochs=1"))
        .isEqualTo(updates(large, "run.epochs=1"));
  }

  @Test
  void shouldRefuseToValidateAStage() {
    assertThatThrownBy(() -> load("run.stages=2", "run.keep-best=on"))
        .hasMessageContaining("cannot be used with DP-SGD or pipeline stages");
  }

  @Test
  void shouldRefuseEpochsIfOnlyTheNodesKnowTheRows() {
    assertThatThrownBy(() -> load("run.epochs=3", "data.placement=local"))
        .hasMessageContaining("set --updates");
  }

  @Test
  void shouldEnlargeTheBatchesWhateverTheLearningRate() {
    assertThat(load(large, "steps.size=0.003").describe().steps().batch())
        .isEqualTo(load(large).describe().steps().batch())
        .isGreaterThan(32);
  }
}
