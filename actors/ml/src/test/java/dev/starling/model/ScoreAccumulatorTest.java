package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScoreAccumulatorTest {

  @Test
  void shouldCountThePredictionsOfEachClass() {
    float[] answers = {1, 0, 0, 0, 1, 0, 1, 0, 0, 0, 1, 0};
    ScoreAccumulator scores = score(new FakeModel(3, true), answers, new float[] {0, 0, 1, 1}, 3);

    assertThat(ofClass(scores, 0)).containsExactly(2, 0.5, 0.5);
    assertThat(ofClass(scores, 1)).containsExactly(2, 0.5, 0.5);
    assertThat(scores.recall(2)).as("no sample").isNaN();
    assertThat(scores.precision(2)).as("no prediction").isNaN();
  }

  @Test
  void shouldReadASingleOutputAsTheProbabilityOfClassOne() {
    float[] answers = {0.5f, 0.4f, 0.9f};
    ScoreAccumulator scores = score(new FakeModel(1, true), answers, new float[] {1, 1, 0}, 2);

    assertThat(ofClass(scores, 0)).containsExactly(1, 0, 0);
    assertThat(ofClass(scores, 1)).containsExactly(2, 0.5, 0.5);
  }

  @Test
  void shouldTreatNaNAsNoPrediction() {
    ScoreAccumulator scores = score(new NanModel(), new float[4], new float[] {0, 1}, 2);

    assertThat(ofClass(scores, 0)).containsExactly(1, 0, Double.NaN);
    assertThat(ofClass(scores, 1)).containsExactly(1, 0, Double.NaN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldCountAWeightAsThatManyCopiesOfTheRow(boolean classifies) {
    float[] outputs = {0.1f, 0.6f, 0.35f, 0.8f, 0.6f};
    float[] targets = {0, 0, 1, 1, 1};
    int[] weights = {0, 3, 1, 2, 4};
    ScoreAccumulator weighted = new ScoreAccumulator(1, classifies, classifies ? 5 : 0);
    ScoreAccumulator copied = new ScoreAccumulator(1, classifies, classifies ? 10 : 0);
    for (int row = 0; row < weights.length; row++) {
      weighted.add(outputs, row, targets[row], weights[row]);
      for (int copy = 0; copy < weights[row]; copy++) {
        copied.add(outputs, row, targets[row], 1);
      }
    }

    assertThat(weighted.evaluation().loss()).isCloseTo(copied.evaluation().loss(), within(1e-12));
    assertThat(weighted.lossOfConstant())
        .as("the entropy of the shares 0.3 and 0.7, or half of 0.3·0.7")
        .isCloseTo(classifies ? 0.610864 : 0.105, within(1e-6));
    if (classifies) {
      assertThat(ofClass(weighted, 1)).containsExactly(ofClass(copied, 1));
      assertThat(weighted.roc(1).rocAuc()).isEqualTo(copied.roc(1).rocAuc());
      assertThat(weighted.roc(1).prAuc()).isEqualTo(copied.roc(1).prAuc());
    }
  }

  private static double[] ofClass(ScoreAccumulator scores, int label) {
    return new double[] {scores.support(label), scores.recall(label), scores.precision(label)};
  }

  private static ScoreAccumulator score(
      Model model, float[] features, float[] labels, int classes) {
    int width = features.length / labels.length;
    DataSet data = new DataSet("fixed", width, classes, features, labels);
    // Two batches, the last one not full.
    try (ParameterVector theta = ParameterVector.allocate(1);
        Batch batch = Batch.allocate(labels.length - 1, width)) {
      return Evaluator.score(model, theta, data, batch, ScoreAccumulator.UNWEIGHTED, false);
    }
  }
}
