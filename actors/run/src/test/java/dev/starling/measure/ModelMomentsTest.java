package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ModelMomentsTest {
  private static final int PARAMETERS = 7;

  @Test
  void shouldMatchTheDefinitionHoweverModelsAreSpreadOverNodes() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      // Down to a spread at which sums of squares would cancel.
      double spread = StrictMath.pow(10, -random.nextInt(9));
      double[][] models = new double[2 + random.nextInt(20)][PARAMETERS];
      ModelMoments[] nodes = new ModelMoments[1 + random.nextInt(6)];
      Arrays.fill(nodes, ModelMoments.NONE);
      for (double[] model : models) {
        Arrays.setAll(model, i -> i + spread * random.nextGaussian());
        int node = random.nextInt(nodes.length);
        nodes[node] = nodes[node].plus(new ModelMoments(1, model, 0));
      }
      assertThat(Arrays.stream(nodes).reduce(ModelMoments.NONE, ModelMoments::plus).rms())
          .as("seed %d", seed)
          .isCloseTo(rmsByDefinition(models), withinPercentage(1e-3));
    }
  }

  @Test
  void shouldHaveNoDistanceWithoutModelsOrParameters() {
    assertThat(ModelMoments.NONE.rms()).isNaN();
    assertThat(new ModelMoments(2, new double[0], 0).rms()).isNaN();
  }

  private static double rmsByDefinition(double[][] models) {
    double sum = 0;
    for (int i = 0; i < PARAMETERS; i++) {
      int parameter = i;
      double[] values = Arrays.stream(models).mapToDouble(model -> model[parameter]).toArray();
      double mean = Arrays.stream(values).average().orElseThrow();
      sum += Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum();
    }
    return Math.sqrt(sum / (models.length * PARAMETERS));
  }
}
