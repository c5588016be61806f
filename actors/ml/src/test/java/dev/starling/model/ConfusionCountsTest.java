package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfusionCountsTest {

  @Test
  void shouldCountThePredictionsOfEachClass() {
    float[] answers = {1, 0, 0, 0, 1, 0, 1, 0, 0, 0, 1, 0};
    List<ConfusionCounts> counts =
        count(new FakeModel(3, true), answers, new float[] {0, 0, 1, 1}, 3);

    assertThat(counts)
        .containsExactly(
            new ConfusionCounts(2, 1, 2),
            new ConfusionCounts(2, 1, 2),
            new ConfusionCounts(0, 0, 0));
    assertThat(counts.get(0).recall()).isEqualTo(0.5);
    assertThat(counts.get(2).recall()).as("no sample").isNaN();
    assertThat(counts.get(2).precision()).as("no prediction").isNaN();
  }

  @Test
  void shouldReadASingleOutputAsTheProbabilityOfClassOne() {
    float[] answers = {0.5f, 0.4f, 0.9f};

    assertThat(count(new FakeModel(1, true), answers, new float[] {1, 1, 0}, 2))
        .containsExactly(new ConfusionCounts(1, 0, 1), new ConfusionCounts(2, 1, 2));
  }

  @Test
  void shouldTreatNaNAsNoPrediction() {
    assertThat(count(new NanModel(), new float[4], new float[] {0, 1}, 2))
        .containsExactly(new ConfusionCounts(1, 0, 0), new ConfusionCounts(1, 0, 0));
  }

  private static List<ConfusionCounts> count(
      Model model, float[] features, float[] labels, int classes) {
    int width = features.length / labels.length;
    DataSet data = new DataSet("fixed", width, classes, features, labels);
    // Two batches, the last one not full.
    try (ParameterVector theta = ParameterVector.allocate(1);
        Batch batch = Batch.allocate(labels.length - 1, width)) {
      ConfusionCounts.Counter counter = new ConfusionCounts.Counter(classes);
      Evaluator.evaluate(model, theta, data, batch, counter);
      return counter.counts();
    }
  }
}
