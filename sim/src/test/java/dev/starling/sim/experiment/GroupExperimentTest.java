package dev.starling.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.config.RunConfigException;
import dev.starling.sim.trial.VirtualTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupExperimentTest {
  private static final long SEED = 1;

  @TempDir Path directory;

  @Test
  void shouldLearnAndSendTwoModelsPerStepOverAFastLink() throws IOException {
    Map<GroupFigure, Double> measured = run("group.bits = 32");

    // The noise of 0.3 leaves a loss, half the squared error, of 0.045.
    assertThat(measured.get(GroupFigure.FINAL_LOSS)).isLessThan(0.06);
    // 10 weights and a bias are padded to one block: 2 pushes × 32 bits × 4,096 / 11, and headers.
    assertThat(measured.get(GroupFigure.TRAFFIC) / (64.0 * 4096 / 11)).isBetween(1.0, 1.05);
    assertThat(measured.get(GroupFigure.SECONDS)).isBetween(10.0, 10.6);
    assertThat(run("group.bits = 32")).isEqualTo(measured);
  }

  @Test
  void shouldMeasureTheStalenessOfAPairThatPushesEveryTenthStep() throws IOException {
    Map<GroupFigure, Double> measured =
        run("group { members = 2, steps = 1000, pushes-per-step = 0.1 }");

    // The peer's steps since its last push average 4.5, and a push waits half a step in the inbox.
    assertThat(measured.get(GroupFigure.STALENESS)).isCloseTo(5, within(0.4));
  }

  @Test
  void shouldLowerTheTrafficAndNotTheSpeedOnASlowLink() throws IOException {
    Map<GroupFigure, Double> fast = run("group.bits = 8");
    Map<GroupFigure, Double> slow = run("group.bits = 8, link.megabits = 0.2");

    // A step of 0.1 s has room for 20,000 bits.
    assertThat(slow.get(GroupFigure.TRAFFIC) * 11).isCloseTo(20_000, within(2_000.0));
    assertThat(slow.get(GroupFigure.STALENESS)).isGreaterThan(2 * fast.get(GroupFigure.STALENESS));
  }

  @Test
  void shouldWaitForASlowMemberOnlyUnderALeadBound() throws IOException {
    String speeds = "clock.speeds = [1, 1, 1, 0.25]";

    // 100 steps at the mean rate of 8.125 per second, or nearly all of them at 2.5 per second.
    assertThat(run(speeds).get(GroupFigure.SECONDS)).isBetween(12.0, 13.5);
    assertThat(run(speeds + ", group.max-lead = 4").get(GroupFigure.SECONDS)).isBetween(37.0, 42.0);
  }

  @Test
  void shouldTrainAloneWithoutTrafficOrStaleness() throws IOException {
    Map<GroupFigure, Double> measured = run("group.members = 1");

    assertThat(measured.get(GroupFigure.TRAFFIC)).isZero();
    assertThat(measured.get(GroupFigure.STALENESS)).isNaN();
    assertThat(measured.get(GroupFigure.FINAL_LOSS)).isLessThan(0.06);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "group.members = 65 | :4: group.members = 65: must be a whole number in [1, 64]",
        "group.bits = 12 | :4: group.bits must be auto, 8, 16 or 32, was 12",
        "group.pushes-per-step = 0 | :4: group.pushes-per-step must lie in (0, 64]",
        "link.megabits = fast | :4: link.megabits = fast",
        "steps.batch = 0 | :4: steps.batch",
        "group.member = 3 | group.members"
      })
  void shouldRefuseABadValueWithItsLineAndKey(String setting, String message) {
    assertThatThrownBy(() -> run(setting))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContaining(message);
  }

  private Map<GroupFigure, Double> run(String settings) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("mine.conf"),
            """
            claim = c, refuted-by = r, engine = groups, measure = [staleness]
            sweep.data.source = "synthetic:linear?samples=1000&features=10&noise=0.3&scale=none"
            sweep.group.steps = 100
            sweep { %s }
            """
                .formatted(settings));
    Experiment experiment =
        ExperimentFile.read(
            file, List.of(), OptionalInt.empty(), ExperimentCatalogue.engines(new VirtualTrials()));
    List<Double> measured = experiment.points().get(0).trial().run(SEED).measured();
    return Stream.of(GroupFigure.values())
        .collect(Collectors.toMap(figure -> figure, figure -> measured.get(figure.ordinal())));
  }
}
