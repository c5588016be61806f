package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.trial.VirtualTrials;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartTest {
  private static final int TITLE_MOST = 440;

  private final Chart chart = new Chart("across", "up");

  @ParameterizedTest
  @CsvSource({"0.04, 0.63", "0.99, 1.01", "0.5, 66", "5e-5, 0.06", "1, 1e10"})
  void shouldNameAtLeastTwoPowersOfTenOnALogarithmicAxis(double least, double largest) {
    ChartAxis.Range range = chart.y().logarithmic(true).include(least, largest).range();

    assertThat(range.min()).isLessThan(least);
    assertThat(range.max()).isGreaterThan(largest);
    assertThat(Math.floor(Math.log10(range.max())) - Math.ceil(Math.log10(range.min())))
        .isGreaterThanOrEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"0.01, 1e5, 0.01", "1e-5, 1, 1E-2", "1, 1e10, 1E-2"})
  void shouldSayPowersOfTenWhereThereWouldBeTooManyDigits(
      double bottom, double top, String hundredth) {
    assertThat(chart.y().logarithmic(true).include(bottom, top).label(0.01)).isEqualTo(hundredth);
  }

  @Test
  void shouldSpaceTheGridOfALogarithmicAxisByRatio() {
    chart.y().logarithmic(true).limit(OptionalDouble.of(1), OptionalDouble.of(100));
    String svg = chart.plot("grid", "").toSvg();

    double[] heights =
        Pattern.compile("y1=\"([\\d.]+)\" y2=\"\\1\"")
            .matcher(svg)
            .results()
            .mapToDouble(level -> Double.parseDouble(level.group(1)))
            .distinct()
            .sorted()
            .toArray();
    double bottom = heights[heights.length - 1];
    // The x axis and the lowest grid line lie within a pixel of each other.
    double second = Arrays.stream(heights).filter(y -> y < bottom - 1).max().orElseThrow();
    assertThat((bottom - second) / (bottom - heights[0]))
        .as("from 1 to 2, as a share of 1 to 100")
        .isCloseTo(StrictMath.log(2) / StrictMath.log(100), within(0.01));
  }

  @Test
  void shouldLabelEverySweptNumber() {
    double[] numbers = {8, 32, 128};
    chart.x().logarithmic(true).ticksAt(numbers);
    chart.series("arm", numbers, new double[] {1, 2, 3}, Pen.bold(Palette.BLUE));

    assertThat(chart.plot("sweep", "").toSvg()).contains(">8</text", ">32</text", ">128</text");
  }

  @Test
  void shouldPutTicksOnRoundNumbers() {
    assertThat(chart.x().include(-10, 230).ticks(6)).containsExactly(0, 50, 100, 150, 200);
    assertThat(new Chart("x", "y").x().logarithmic(true).include(3, 40).ticks(4))
        .containsExactly(5, 10, 20, 50);
  }

  @Test
  void shouldKeepNamesAsTextAndDrawTheSameAfterAnotherSize() {
    chart.series("<b>&", new double[] {1, 2}, new double[] {1, 2}, Pen.bold(Palette.BLUE));
    Plot plot = chart.plot("line", "");
    String svg = plot.toSvg();

    assertThat(svg).contains(">&lt;b&gt;&amp;</text").doesNotContain("<b>");
    assertThat(plot.toSvg(400, 300)).contains("viewBox=\"0 0 400 300\"");
    assertThat(plot.toSvg()).isEqualTo(svg);
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "true, -1", "false, -1"})
  void shouldDrawAnIntervalThatReachesZero(boolean isLogarithmic, double low) {
    double[] one = {1};
    chart.y().logarithmic(isLogarithmic);
    chart.series("", one, one, Pen.bold(Palette.BLUE));
    chart.intervals(one, new double[] {low}, new double[] {3}, Palette.BLUE);

    assertThat(chart.plot("interval", "").toSvg()).doesNotContain("NaN", "∞");
    assertThat(chart.y().range().max()).isGreaterThan(3);
  }

  @Test
  void shouldHaveTitlesThatFitBesideThePlot() {
    ExperimentCatalogue.engines(new VirtualTrials()).values().stream()
        .flatMap(engine -> engine.figures().stream())
        .map(SweptFigure.class::cast)
        .forEach(figure ->
            assertThat(new PlotText(figure.title()).width())
                .as(figure.title())
                .isLessThan(TITLE_MOST));
  }
}
