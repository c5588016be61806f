package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import org.junit.jupiter.api.Test;

class ClassWeightsTest {
  /** As scikit-learn's "balanced" has them: n / (classes · samples of the class). */
  @Test
  void shouldLetEveryClassWeighTheSame() {
    DataSet samples = new DataSet("d", 1, 3, new float[6], new float[] {0, 0, 0, 0, 1, 1});

    float[] weights = ClassWeights.balanced(samples);

    assertThat(weights).containsExactly(new float[] {0.5f, 1, 1}, within(1e-6f));
    assertThat(4 * weights[0]).isEqualTo(2 * weights[1]);
  }
}
