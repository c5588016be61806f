package dev.starling.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.external.ModelShape;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToleratedDelayTest {
  private static final long MS = 1_000_000;

  @ParameterizedTest(name = "target {0}, {1} pushes per step, lead {2}, {3} values")
  @CsvSource({
    "2, 2, 0, 100000, 0",
    "18, 2, 0, 100000, 16",
    "1, 0.1, 0, 100000, 8",
    "1000, 2, 0, 100000, 32",
    "18, 2, 5, 100000, 0",
    "18, 2, 0, 1048576, 2"
  })
  void shouldGrowWithTheStalenessAndShrinkWithTheModel(
      double target, double pushes, long lead, int values, long delayMs) {
    MemberSettings settings = new MemberSettings(1, target, pushes, 0, lead, false);
    ToleratedDelay delay = new ToleratedDelay(settings, new ModelShape(values, values), 0);
    delay.onSteps(0, 20 * MS);
    assertThat(delay.delayNs()).isZero();
    delay.onSteps(3, 48 * MS);
    assertThat(delay.delayNs()).isEqualTo(delayMs * MS);
  }
}
