package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WeightedGradientTest {
  @ParameterizedTest
  @CsvSource({"linear, 0", "logistic, 2", "mlp:3, 2"})
  void shouldGiveTheGradientOfRepeatedSamples(String model, int classes) {
    DataSet plain = new DataSet("d", 1, classes, new float[] {1, 2, -3}, new float[] {0, 1, 1});
    DataSet weighted = plain.withWeights(new float[] {2, 0, 1}).subset(new int[] {2, 1, 0});

    assertThat(gradient(model, weighted))
        .containsExactly(gradient(model, plain.subset(new int[] {0, 0, 2})), within(1e-6f));
  }

  private static float[] gradient(String name, DataSet data) {
    try (Model model = Models.parse(name).create(1, data.classes(), 3);
        Batch batch = Batch.allocate(3, 1);
        ParameterVector theta = ParameterVector.allocate(model.parameters());
        ParameterVector gradient = ParameterVector.allocate(model.parameters())) {
      for (int i = 0; i < model.parameters(); i++) {
        theta.set(i, 0.1f * (i + 1));
      }
      batch.add(data, new int[] {0, 1, 2}, 0, 3);
      model.lossAndGradient(theta, batch, gradient);
      float[] values = new float[model.parameters()];
      gradient.copyTo(0, values, 0, values.length);
      return values;
    }
  }
}
