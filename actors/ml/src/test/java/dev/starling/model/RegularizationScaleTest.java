package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

final class RegularizationScaleTest {

  private static RegularizationScale after(double meanSquaredError, double... targets) {
    RegularizationScale scale = new RegularizationScale(targets);
    for (int batch = 0; batch < 2000; batch++) {
      scale.observe(meanSquaredError / 2);
    }
    return scale;
  }

  @Test
  void shouldFollowTheUnexplainedShareOfTheVarianceInAnyUnit() {
    assertThat(after(0.01, -1, 1).value()).isCloseTo(0.04, within(1e-9));
    assertThat(after(100, 700, 900).value()).isCloseTo(0.04, within(1e-9));
  }

  @Test
  void shouldBeFullForANoisyOrAConstantTarget() {
    assertThat(after(0.3, -1, 1).value()).isEqualTo(1);
    assertThat(after(0, 5).value()).isEqualTo(1);
  }

  @Test
  void shouldIgnoreADivergedBatchAndBeFullAgainForANewModel() {
    RegularizationScale scale = after(0.01, -1, 1);
    scale.observe(Double.NaN);
    scale.observe(Double.POSITIVE_INFINITY);
    assertThat(scale.value()).isCloseTo(0.04, within(1e-9));
    scale.reset();
    assertThat(scale.value()).isEqualTo(1);
  }
}
