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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupExperimentTest {
  private static final long SEED = 1;

  @TempDir Path directory;

  @Test
  void shouldLearnAtFullSpeedAndRepeatItself() throws IOException {
    Map<String, Double> measured = run("group.equal-weight = true");

    // The noise of 0.3 leaves a loss, half the squared error, of 0.045.
    assertThat(measured.get("final-loss")).isLessThan(0.06);
    assertThat(measured.get("seconds")).isBetween(10.0, 10.6);
    assertThat(run("group.equal-weight = true")).isEqualTo(measured);
    assertThat(run("group.equal-weight = false")).isNotEqualTo(measured);
  }

  @ParameterizedTest(name = "{0} members, target {1}")
  @CsvSource({"2, 4", "4, 4", "4, 8", "4, 32", "16, 4"})
  void shouldKeepTheStalenessWithinAFifthOfItsTarget(int members, int target) throws IOException {
    Map<String, Double> measured =
        run(
            "group { members = %d, staleness-target = %d, steps = %d, step-seconds = 0.05 }"
                .formatted(members, target, 100 + 25 * target));

    assertThat(measured.get("staleness")).isCloseTo(target, within(0.2 * target));
  }

  @Tag("long")
  @ParameterizedTest(name = "{0} members, target {1}")
  @CsvSource({"64, 8", "64, 32"})
  void shouldKeepTheStalenessOfALargeGroupNearHigherTargets(int members, int target)
      throws IOException {
    shouldKeepTheStalenessWithinAFifthOfItsTarget(members, target);
  }

  @Tag("compute")
  @ParameterizedTest(name = "{0} members, target {1}")
  @CsvSource({"16, 8", "16, 32", "64, 4"})
  void shouldKeepTheStalenessOfALargeGroupNearItsTarget(int members, int target)
      throws IOException {
    shouldKeepTheStalenessWithinAFifthOfItsTarget(members, target);
  }

  @Test
  void shouldMeasureTheStalenessOfAPairThatExchangesEveryTenthStep() throws IOException {
    Map<String, Double> measured =
        run("group { members = 2, steps = 2000, pushes-per-step = 0.1 }");

    // Each member begins an exchange every 10 to 30 steps. The time since the last of either is the
    // minimum of the ages of two such renewal processes, 6.83 steps, and a reply needs up to a
    // step.
    assertThat(measured.get("staleness")).isBetween(6.5, 7.9);
  }

  @Test
  void shouldLowerTheTrafficAndNotTheSpeedOnASlowLink() throws IOException {
    String hurried = "run.model = \"mlp:512\", steps.size = 0.005, group.staleness-target = 1";
    int parameters = 10 * 512 + 512 + 512 + 1;

    Map<String, Double> fast = run(hurried);
    Map<String, Double> slow = run(hurried + ", link.megabits = 0.2");

    // A step of 0.1 s has room for 20,000 bits.
    assertThat(slow.get("traffic") * parameters).isBetween(15_000.0, 20_500.0);
    assertThat(slow.get("staleness")).isGreaterThan(2 * fast.get("staleness"));
    // The consensus sends six models of 8,192 padded values in 32 bits, one after the other.
    assertThat(slow.get("seconds")).isLessThan(fast.get("seconds") + 6 * 1.5);
  }

  @Test
  void shouldWaitForASlowMemberOnlyUnderALeadBound() throws IOException {
    String speeds = "clock.speeds = [1, 1, 1, 0.25]";

    // 100 steps at the mean rate of 8.125 per second, or nearly all of them at 2.5 per second.
    assertThat(run(speeds).get("seconds")).isBetween(12.0, 13.5);
    assertThat(run(speeds + ", group.max-lead = 4").get("seconds")).isBetween(37.0, 42.0);
  }

  @Test
  void shouldTrainAloneWithoutTrafficOrStaleness() throws IOException {
    Map<String, Double> measured = run("group.members = 1");

    assertThat(measured.get("traffic")).isZero();
    assertThat(measured.get("staleness")).isNaN();
    assertThat(measured.get("final-loss")).isLessThan(0.06);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "group.members = 65 | :4: group.members = 65: must be a whole number in [1, 64]",
        "group.bits = 12 | :4: group.bits must be auto, 8, 16 or 32, was 12",
        "group.pushes-per-step = 0 | :4: group.pushes-per-step must lie in (0, 64]",
        "group.staleness-target = 0 | :4: group.staleness-target must lie in [1, 1000000]",
        "group.equal-weight = 2 | :4: group.equal-weight = 2: must be true or false",
        "link.megabits = fast | :4: link.megabits = fast",
        "steps.batch = 0 | :4: steps.batch",
        "group.member = 3 | group.members"
      })
  void shouldRefuseABadValueWithItsLineAndKey(String setting, String message) {
    assertThatThrownBy(() -> run(setting))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContaining(message);
  }

  private Map<String, Double> run(String settings) throws IOException {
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
    return GroupTrial.FIGURES.stream()
        .collect(
            Collectors.toMap(
                SweptFigure::key, figure -> measured.get(GroupTrial.FIGURES.indexOf(figure))));
  }
}
