package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import org.junit.jupiter.api.Test;

class CurvatureTest {
  /** Features ±3 and ±1 that tell nothing of each other, and the bias: diag(9, 1, 1). */
  @Test
  void shouldFindTheLargestEigenvalueOfAQuadraticLoss() {
    DataSet samples =
        new DataSet(
            "corners", 2, 0, new float[] {3, 1, 3, -1, -3, 1, -3, -1}, new float[] {1, 2, 3, 4});

    Curvature curvature = Curvature.of(Models.parse("linear"), new float[] {1, 2, 3}, samples);

    assertThat(curvature.largest()).isCloseTo(9, within(1e-3));
    assertThat(curvature.maxUsefulLearners(0.001)).isCloseTo(40.875, within(0.01));
    assertThat(curvature.maxStableLearners(0.001)).isCloseTo(174.53, within(0.03));
  }
}
