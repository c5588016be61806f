package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.TestSettings;
import dev.starling.topology.Topologies;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentCopiesTest {
  private static final int PARAMETERS = 200;

  /** Where {@link FreshGradient} settles without packing, though every third message is lost. */
  @ParameterizedTest
  @ValueSource(strings = {"top-k:0.1", "random-k:0.1", "qsgd:4", "rotated:2", "sign", "half"})
  void shouldSettleWhereWholeModelsDo(String compression) {
    AlgorithmSettings packed =
        TestSettings.of("fresh-gradient", 1, 1, 0, 1).compressedBy(compression);
    double[] optima = {0, 1, 2, 3, 4};
    try (AsyncLab lab =
        new AsyncLab(packed, Topologies.parse("ring", 5, 0), optima, 0.1, 4, PARAMETERS)) {
      lab.rough(0.3, 5);
      lab.run(6_000, 1);
      lab.saveAndRestore();
      lab.run(6_000, 1);
      double[] limit = {1.745068, 1.758725, 2, 2.241275, 2.254932};
      assertThat(lab.algorithms.get(0).isPacked(0)).isTrue();
      assertThat(lab.values()).containsExactly(limit, within(1e-3));
    }
  }
}
