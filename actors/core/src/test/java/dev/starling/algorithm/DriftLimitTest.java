package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected values follow from the section "Overshoot limit" of docs/equations.md. */
class DriftLimitTest {
  @ParameterizedTest
  @CsvSource({"1, 16", "4, 4", "16, 1"})
  void shouldAllowARandomWalkOfTheUnmixedStepsButNotTheirSum(int stepsPerUpdate, int updateLength) {
    DriftLimit limit = new DriftLimit(AlgorithmSettings.GOSSIP, stepsPerUpdate, 0.5);
    limit.setUpdateLength(updateLength);

    limit.observe(Math.sqrt(16), 1);
    assertThat(limit.excess()).isZero();
    assertThat(limit.rateFactor()).isEqualTo(1);

    limit.reset();
    limit.observe(16, 1);
    assertThat(limit.excess()).isEqualTo(1 - 1.25 * 4 / 16);
    assertThat(limit.rateFactor()).isEqualTo(0.5);
  }
}
