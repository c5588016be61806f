package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Models;
import dev.starling.ops.results.LearningCurve.Point;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.ModelScore;
import dev.starling.summary.ValidationSummary;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ModelReportTest {
  private static final List<MetricsRow> ROWS =
      List.of(row(10, 0.9, 1.0), row(20, 0.5, 0.6), row(30, 0.5, 0.4), row(40, 0.7, 0.3));

  @Test
  void shouldAllowImportancesUpToATenthOfTheCommand() {
    assertThat(ImportanceBudget.allows(100, 0.01, 10)).isTrue();
    assertThat(ImportanceBudget.allows(101, 0.01, 10)).isFalse();
  }

  @Test
  void shouldDrawEachEvaluationOnceAndMarkTheLowest() {
    LearningCurve curve = RunCurve.of(ROWS, null, RunCurve.Saved.LAST, false);

    assertThat(curve.validation()).extracting(Point::x).containsExactly(10.0, 20.0, 40.0);
    assertThat(curve.training()).extracting(Point::x).containsExactly(5.0, 15.0, 25.0, 35.0);
    assertThat(curve.best()).isEqualTo(new Point(20, 0.5));
    assertThat(curve.caption()).contains("from the end of the run");
  }

  @Test
  void shouldMarkTheSavedModelAndLeaveOutItsFinalScore() {
    LearningCurve curve =
        RunCurve.of(
            ROWS,
            new ValidationSummary(1, 23L, 0.48, null, null),
            RunCurve.Saved.EARLY_STOPPED,
            true);

    assertThat(curve.best()).isEqualTo(new Point(23, 0.48));
    assertThat(curve.validation()).extracting(Point::x).containsExactly(10.0, 20.0);
  }

  @Test
  void shouldDeriveWhatAConstantModelScores() {
    for (float[] labels :
        List.of(new float[] {0, 0, 0, 1}, new float[] {1, 1, 0, 1}, new float[] {0, 2, 2, 1})) {
      int classes = labels[1] == 2 ? 3 : 2;
      float[] theta = new float[2 * classes];
      for (float label : labels) {
        theta[classes + (int) label]++;
      }
      for (int bias = classes; bias < theta.length; bias++) {
        theta[bias] = (float) StrictMath.log(theta[bias]);
      }
      ModelScore scored = score("softmax", theta, classes, labels);
      ModelScore derived = new NamedScore("any", scored).constant().orElseThrow().score();

      assertThat(derived)
          .usingRecursiveComparison()
          .ignoringFields("classes.rows")
          .withEqualsForType(
              (Double one, Double other) ->
                  Objects.equals(one, other) || Math.abs(one - other) < 1e-6,
              Double.class)
          .isEqualTo(scored);
    }
  }

  @Test
  void shouldDeriveTheErrorOfTheMean() {
    ModelScore scored = score("linear", new float[] {0, 5}, 0, new float[] {0, 4});

    assertThat(new NamedScore("any", scored).constant().orElseThrow().score().rmse())
        .isCloseTo(2, within(1e-9));
    assertThat(new NamedScore("any", score("linear", new float[2], 0, new float[] {3})).constant())
        .isEmpty();
  }

  private static ModelScore score(String model, float[] theta, int classes, float[] targets) {
    DataSet rows = new DataSet("rows", 1, classes, new float[targets.length], targets);
    return new EvaluationSet(rows, Target.unnamed(classes)).evaluate(Models.parse(model), theta);
  }

  private static MetricsRow row(double updates, double validation, double training) {
    return MetricsRow.at(updates, updates)
        .with(MetricsColumn.LOSS_MIN, validation)
        .with(MetricsColumn.LOSS_MEDIAN, validation)
        .with(MetricsColumn.LOSS_MAX, validation)
        .with(MetricsColumn.TRAINING_LOSS, training);
  }
}
