package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.model.Models;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.ModelScore;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class NamedScoreTest {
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
}
