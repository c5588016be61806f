package dev.starling.sim.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.experiment.TrialMethod;
import dev.starling.sim.experiment.TrialPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepSizeChoiceTest {
  private final TreeSet<Double> tried = new TreeSet<>();
  private final Set<Long> seeds = new HashSet<>();

  @ParameterizedTest
  @CsvSource({"0.02, 0.0157", "0.9, 1", "50, 64"})
  void shouldExtendTheGridUntilTheBestRateHasTwoNeighbours(double optimum, double nearest) {
    double best = choose(plan(2, "1"), rate -> Math.abs(StrictMath.log(rate / optimum)));

    assertThat(best).isEqualTo(nearest);
    assertThat(tried.lower(best)).isBetween(best / 2.01, best);
    assertThat(tried.higher(best)).isBetween(best, best * 2.01);
    assertThat(seeds).containsExactlyInAnyOrder(0L, -1L, -2L);
  }

  @Test
  void shouldSearchDownwardsWhileAllRatesDiverge() {
    assertThat(choose(plan(2, "16", "8"), rate -> rate > 1 ? Double.POSITIVE_INFINITY : 1 / rate))
        .isEqualTo(1);
  }

  @Test
  void shouldStopOnAPlateau() {
    assertThat(choose(plan(2, "1"), rate -> 1)).isEqualTo(2);
    assertThat(tried).containsExactly(1.0, 2.0, 4.0);
  }

  @Test
  void shouldGiveUpIfTheLossKeepsFalling() {
    assertThatThrownBy(() -> choose(plan(2, "1"), rate -> 1 / rate))
        .hasMessageContaining("found no best learning rate between 1 and 16");
  }

  @Test
  void shouldTryOnlyTheGivenRatesWithoutAFactor() {
    assertThat(choose(plan(0, "0.2", "0.7"), rate -> 1 / rate)).isEqualTo(0.7);
    assertThat(tried).containsExactly(0.2, 0.7);
  }

  @ParameterizedTest
  @CsvSource({
    "sweep.trial.step-size-factor=3.5, must be from 1.1 to 2",
    "sweep.trial.step-sizes=fast, must be one or more positive learning rates",
    "sweep.trial.step-sizes=0, must be one or more positive learning rates",
    "seed=0, seed must be at least 1"
  })
  void shouldRefuseASearchThatCannotBeFair(String set, String reason) {
    List<String> sets = List.of("refusals=end", "arms=[{algorithm.name=dsgd}]", set);
    assertThatThrownBy(() -> open(sets)).hasMessageContaining(reason);
  }

  @Test
  void shouldResumeTuningFromItsLogWithoutATruncatedLine(@TempDir Path directory)
      throws IOException {
    TrialPlan plan = plan(0).with("clock.speeds=[0.1,1]");
    TuningLog first = new TuningLog();
    first.open(directory, "0.7.0");
    first.loss(plan, 0, () -> 0.25);
    first.loss(plan, -1, () -> Double.POSITIVE_INFINITY);
    Path file = directory.resolve("tuning.csv");
    Files.writeString(file, "\"clock.speeds=[0.1,1]\",-2,0.", StandardOpenOption.APPEND);

    TuningLog resumed = new TuningLog();
    resumed.open(directory, "0.7.0");

    assertThat(resumed.loss(plan, 0, () -> 9)).isEqualTo(0.25);
    assertThat(resumed.loss(plan, -1, () -> 9)).isInfinite();
    assertThat(resumed.loss(plan, -2, () -> 9)).isEqualTo(9);
    assertThat(Files.readAllLines(file)).hasSize(4);
  }

  @Test
  void shouldKeepButNotUseTheLossesOfAnotherRelease(@TempDir Path directory) throws IOException {
    TrialPlan plan = plan(0);
    String settings = String.join("; ", plan.overrides().stream().sorted().toList());
    Path file = directory.resolve("tuning.csv");
    Files.writeString(file, "settings,seed,validation_loss\n\"" + settings + "\",0,0.25\n");
    Files.writeString(directory.resolve("behaviour-version.txt"), "behaviour-version 7\n");
    TuningLog same = new TuningLog();
    same.open(directory, "0.6.0");
    assertThat(same.loss(plan, 0, () -> 9)).isEqualTo(0.25);

    TuningLog later = new TuningLog();
    later.open(directory, "0.8.0");

    assertThat(later.loss(plan, 0, () -> 9)).isEqualTo(9);
    assertThat(file).content().contains(",0,0.25,0.6.0\n", ",0,9.0,0.8.0\n");
  }

  private static Experiment open(List<String> sets) {
    return ExperimentCatalogue.open("algorithms", sets, OptionalInt.empty(), new VirtualTrials());
  }

  private double choose(TrialPlan plan, DoubleUnaryOperator lossOfRate) {
    StepSizeChoice choice =
        new StepSizeChoice((run, seed) -> {
          double rate = rate(run.overrides().get(run.overrides().size() - 1));
          tried.add(rate);
          seeds.add(seed);
          return lossOfRate.applyAsDouble(rate);
        });
    return rate(choice.of(plan));
  }

  private static double rate(String override) {
    return Double.parseDouble(override.replace("steps.size=", ""));
  }

  private static TrialPlan plan(double factor, String... rates) {
    return new TrialPlan(
        List.of(), TrialMethod.GOSSIP, 0, 1, Set.of(), List.of(rates), factor, List.of(), 0);
  }
}
