package dev.starling.ops.training;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainLineTest {
  private static final int WIDE = 200;

  @Test
  void shouldSayHowGoodTheModelsAreAndWhenItEnds() {
    assertThat(line(WIDE, LiveLineTest.progress(12, 800, 0)))
        .isEqualTo(" 40 %  0:18 left  accuracy 84.6 % (worst learner 81.2 %)  800 updates each")
        .hasSizeLessThan(80);
  }

  @Test
  void shouldTellTheTimeUntilItsEndCanBeForetold() {
    assertThat(line(WIDE, LiveLineTest.progress(12, 0, 0))).startsWith("after 0:12  accuracy 84.6");
  }

  @Test
  void shouldTellTheLossOfNumbersAndNobodyIsWorstAlone() {
    RunProgress numbers = LiveLineTest.progress(12, 800, Double.NaN);

    assertThat(line(WIDE, numbers)).contains("  loss 0.43 (worst learner 0.46)  ");
    assertThat(line(WIDE, numbers, "run.learners=1")).contains("  loss 0.43  ");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 20, 40, 60, 79})
  void shouldNeverBeWiderThanItMay(int width) {
    assertThat(line(width, LiveLineTest.progress(12, 800, 0)).length()).isLessThanOrEqualTo(width);
  }

  @Test
  void shouldSayTheSameOfARowOfARunInVirtualTime() {
    MetricsRow row =
        MetricsRow.at(1, 300)
            .with(MetricsColumn.UPDATES_MIN, 300)
            .with(MetricsColumn.UPDATES_MAX, 300)
            .with(MetricsColumn.ACCURACY_MIN, 0.8)
            .with(MetricsColumn.ACCURACY_MEDIAN, 0.9)
            .with(MetricsColumn.ACCURACY_MAX, 0.95);

    assertThat(PlainLine.of(row, 2))
        .isEqualTo("accuracy 90.0 % (worst learner 80.0 %)  300 updates each");
  }

  private static String line(int width, RunProgress now, String... overrides) {
    return new PlainLine(RunConfig.load(Optional.empty(), List.of(overrides)).describe("run"))
        .render(now, width);
  }
}
