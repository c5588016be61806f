package dev.starling.sim.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.experiment.LearnerFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpeedUpTest {
  @ParameterizedTest
  @CsvSource({"1, 1", "0.25, 4", "0.75, 1.414", "3, 0.354", "0, 64", "99, 0.0625", "NaN, 0"})
  void shouldInterpolateBetweenRunsOfDoubledLength(double loss, double expected) {
    assertThat(new SpeedUp(3, seconds -> 3 / seconds).at(loss)).isCloseTo(expected, within(1e-3));
  }

  @Test
  void shouldMakeEachNeededRunOnce() {
    List<Double> runs = new ArrayList<>();
    SpeedUp speedUp =
        new SpeedUp(
            3,
            seconds -> {
              runs.add(seconds);
              return 3 / seconds;
            });

    speedUp.at(0.6);
    speedUp.at(0.3);

    assertThat(runs).containsExactly(3.0, 6.0, 12.0);
  }

  @Test
  void shouldCountTheBestRunOfALearnerThatOverfits() {
    assertThat(new SpeedUp(1, seconds -> 1 + Math.abs(seconds - 4)).at(0.5)).isEqualTo(4);
  }

  @Test
  void shouldHaveNoValueIfTheOneLearnerDiverges() {
    assertThat(new SpeedUp(1, seconds -> Double.NaN).at(0.5)).isNaN();
  }

  @Test
  void shouldFindThatALearnerAtThreeTimesTheSpeedIsThreeTimesAsFast() {
    Experiment experiment = small("arms=[{algorithm.name=auto, clock.speeds=[[1], [3]]}]");

    List<Double> speedUps =
        experiment.points().stream()
            .map(point -> point.trial().run(1).measured().get(LearnerFigure.SPEED_UP.ordinal()))
            .toList();

    assertThat(speedUps.get(0)).isCloseTo(1, within(0.02));
    assertThat(speedUps.get(1)).isCloseTo(3, within(0.3));
  }

  @Test
  void shouldRefuseARunThatEndsByItsUpdates() {
    assertThatThrownBy(() -> small("arms=[{run.updates=100}]"))
        .hasMessageContaining("run.updates must be 0");
  }

  private static Experiment small(String arms) {
    List<String> sets =
        List.of(
            arms,
            "sweep.machines.count=0",
            "sweep.run.learners=1",
            "sweep.run.seconds=0.2",
            "sweep.run.model=\"mlp:32\"",
            "sweep.data.source=\"synthetic:teacher?samples=10000\"");
    return ExperimentCatalogue.open("scaling", sets, OptionalInt.empty(), new VirtualTrials());
  }
}
