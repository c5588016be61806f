package dev.starling.sim.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.staleness.Estimate;
import dev.starling.sim.staleness.StalenessTheory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepResultTest {

  /** Quantiles from Abramowitz and Stegun, table 26.10, to one more decimal. */
  @ParameterizedTest(name = "{0} runs")
  @CsvSource({"2, 12.7062", "5, 2.7764", "6, 2.5706", "10, 2.2622", "20, 2.0930", "121, 1.9799"})
  void shouldUseStudentsDistributionForTheInterval(int runs, double quantile) {
    assertThat(result(LearnerFigure.MEAN_MODEL, 0, 1, runs).halfWidth())
        .isCloseTo(quantile, within(0.0001));
  }

  @ParameterizedTest(name = "{0} runs")
  @CsvSource({"0", "1"})
  void shouldHaveNoIntervalWithFewerThanTwoRuns(int runs) {
    SweepResult result = result(LearnerFigure.WORST_ACCURACY, 50, 1, runs);
    assertThat(result.low()).isNaN();
    assertThat(result.high()).isNaN();
    assertThat(result.isClipped()).isFalse();
  }

  @ParameterizedTest(name = "{0} of {1}")
  @CsvSource({
    "WORST_ACCURACY, 95, 82.2938, 100, true",
    "WORST_ACCURACY, 5, 0, 17.7062, true",
    "WORST_ACCURACY, 50, 37.2938, 62.7062, false",
    "MEGABYTES, 5, 0, 17.7062, true",
    "MEGABYTES, 95, 82.2938, 107.7062, false",
    "MEAN_MODEL, 0, -12.7062, 12.7062, false"
  })
  void shouldClipTheIntervalToTheRangeOfTheMetric(
      LearnerFigure metric, double mean, double low, double high, boolean isClipped) {
    SweepResult result = result(metric, mean, 1, 2);
    assertThat(result.low()).isCloseTo(low, within(0.0001));
    assertThat(result.high()).isCloseTo(high, within(0.0001));
    assertThat(result.isClipped()).isEqualTo(isClipped);
  }

  @Test
  void shouldKeepTheVerdictThatSummaryCsvStores() {
    assertThat(result(LearnerFigure.WORST_ACCURACY, 50, 1, 2).verdict().label())
        .isEqualTo("NO THEORY");
  }

  private static SweepResult result(LearnerFigure metric, double mean, double error, int runs) {
    return new SweepResult(
        null,
        metric,
        new Estimate(mean, error, runs),
        runs,
        false,
        Double.NaN,
        StalenessTheory.Kind.NONE);
  }
}
