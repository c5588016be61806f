package dev.starling.sim.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.TrialCurve;
import dev.starling.sim.experiment.TrialCurve.Axis;
import dev.starling.sim.experiment.TrialCurve.Sample;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MeanCurveTest {
  private static final LearnerFigure METRIC = LearnerFigure.MEAN_ACCURACY;

  @Test
  void shouldAverageTheSeedsOverTheRangeThatAllCover() {
    List<TrialCurve> seeds = List.of(curve(1, 10, 5, 50), curve(2, 22, 4, 42, 9, 99));

    List<MeanCurve.Value> values = MeanCurve.average(seeds, METRIC, Axis.SECONDS);

    MeanCurve.Value first = values.get(0);
    assertThat(first.position()).isEqualTo(2);
    assertThat(first.estimate().mean()).isCloseTo(21, within(1e-9));
    // 20 and 22 have the standard error 1, and Student's t at one degree of freedom is 12.706.
    assertThat(first.high()).isCloseTo(21 + 12.706, within(1e-3));
    assertThat(values.get(values.size() - 1).position()).isEqualTo(5);
  }

  @Test
  void shouldLeaveOutThePositionsAtWhichASeedHasDiverged() {
    List<TrialCurve> seeds = List.of(curve(0, 10, 1, 20, 2, Double.NaN));

    assertThat(MeanCurve.average(seeds, METRIC, Axis.SECONDS))
        .hasSize(25)
        .allMatch(value -> value.position() <= 1);
  }

  @Test
  void shouldHaveNoCurveOverTrafficThatNeverGrows() {
    assertThat(MeanCurve.average(List.of(curve(1, 10, 2, 20)), METRIC, Axis.MEGABYTES)).isEmpty();
  }

  @Test
  void shouldKeepTheFirstAndLastSampleOfALongRun() {
    List<Sample> samples = IntStream.range(0, 1000).mapToObj(i -> sample(i, 0)).toList();

    assertThat(TrialCurve.thinned(samples).samples())
        .hasSize(200)
        .startsWith(samples.get(0))
        .endsWith(samples.get(999));
  }

  /** Returns a curve without traffic from pairs of seconds and score. */
  private static TrialCurve curve(double... pairs) {
    return new TrialCurve(
        IntStream.range(0, pairs.length / 2)
            .mapToObj(i -> sample(pairs[2 * i], pairs[2 * i + 1]))
            .toList());
  }

  private static Sample sample(double seconds, double score) {
    return new Sample(seconds, seconds, 0, Map.of(METRIC.key(), score));
  }
}
