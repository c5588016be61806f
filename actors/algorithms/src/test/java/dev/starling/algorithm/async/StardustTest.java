package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.TestSettings;
import dev.starling.topology.Topologies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StardustTest {
  /** With κ = 0, or as good as that, momentum and delay move nothing: see FreshGradientTest. */
  @ParameterizedTest
  @CsvSource({"1, 0", "1, 0.9", "3, 0.9"})
  void shouldSettleWherePlainStepsDo(int every, double momentum) {
    AlgorithmSettings settings = TestSettings.of("stardust", every, 1e-9, momentum, 1);
    double[] optima = {0, 1, 2, 3, 4};
    try (AsyncLab lab =
        new AsyncLab(settings, Topologies.parse("ring", 5, 1), optima, 0.1, 1).rough(0.2, 20)) {
      lab.run(60_000, 1);
      assertThat(lab.values())
          .containsExactly(new double[] {1.745068, 1.758725, 2, 2.241275, 2.254932}, within(2e-3));
    }
  }

  /** Source: 2·sin(π/(2(2τ + 1))), and the recurrence itself on both sides of it. */
  @ParameterizedTest
  @CsvSource({"0, 2", "1, 1", "2, 0.61803", "4, 0.3473", "8, 0.18454", "16, 0.09516"})
  void shouldKnowTheLongestStepThatIsStable(int delay, double limit) {
    assertThat(DelayGuard.limit(delay)).isCloseTo(limit, within(1e-5));
    assertThat(afterLateSteps(0.98 * limit, delay)).isLessThan(1e-3);
    assertThat(afterLateSteps(1.02 * limit, delay)).isGreaterThan(1e3);
  }

  /** γ = 1.5 would be stable without a delay, and is far from it with four steps. */
  @Test
  void shouldShortenStepsThatComeTooLate() {
    AlgorithmSettings settings = TestSettings.of("stardust", 5, 0.5, 0, 1);
    try (AsyncLab lab =
        new AsyncLab(settings, Topologies.parse("complete", 1, 1), new double[] {3}, 1.5, 1)) {
      for (int update = 0; update < 300; update++) {
        lab.updateAll(0);
      }
      assertThat(lab.values()[0]).isCloseTo(3, within(1e-3));
    }
  }

  private static double afterLateSteps(double size, int delay) {
    int steps = 20_000;
    double[] x = new double[steps];
    x[0] = 1;
    for (int k = 0; k < steps - 1; k++) {
      x[k + 1] = x[k] - size * (k < delay ? 1 : x[k - delay]);
    }
    double largest = 0;
    for (int k = steps - 100; k < steps; k++) {
      largest = Math.max(largest, Double.isFinite(x[k]) ? Math.abs(x[k]) : 1e300);
    }
    return largest;
  }
}
