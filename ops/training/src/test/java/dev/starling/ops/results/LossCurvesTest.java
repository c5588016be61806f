package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.results.LossCurves.Point;
import dev.starling.summary.ValidationSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class LossCurvesTest {
  private static final List<MetricsRow> ROWS =
      List.of(row(10, 0.9, 1.0), row(20, 0.5, 0.6), row(30, 0.5, 0.4), row(40, 0.7, 0.3));

  @Test
  void shouldDrawEachEvaluationOnceAndMarkTheLowest() {
    LossCurves curve = LossCurves.ofRun(ROWS, null, LossCurves.Saved.LAST, false);

    assertThat(curve.validation()).extracting(Point::updates).containsExactly(10.0, 20.0, 40.0);
    assertThat(curve.training()).extracting(Point::updates).containsExactly(5.0, 15.0, 25.0, 35.0);
    assertThat(curve.best()).isEqualTo(new Point(20, 0.5));
    assertThat(curve.saved()).isEqualTo(LossCurves.Saved.LAST);
  }

  @Test
  void shouldMarkTheSavedModelAndLeaveOutItsFinalScore() {
    LossCurves curve =
        LossCurves.ofRun(
            ROWS,
            new ValidationSummary(1, 23L, 0.48, null, null, null, null),
            LossCurves.Saved.EARLY_STOPPED,
            true);

    assertThat(curve.best()).isEqualTo(new Point(23, 0.48));
    assertThat(curve.validation()).extracting(Point::updates).containsExactly(10.0, 20.0);
  }

  private static MetricsRow row(double updates, double validation, double training) {
    return MetricsRow.at(updates, updates)
        .with(MetricsColumn.LOSS_MIN, validation)
        .with(MetricsColumn.LOSS_MEDIAN, validation)
        .with(MetricsColumn.LOSS_MAX, validation)
        .with(MetricsColumn.TRAINING_LOSS, training);
  }
}
