package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The limits are those of {@code dsgd-awc} on the same problem, (I − W + γ·I)⁻¹·γ·c: computed apart
 * from this code.
 */
class FreshGradientTest {
  private static final double[] LIMIT = {1.745068, 1.758725, 2, 2.241275, 2.254932};

  @ParameterizedTest(name = "loss {0}, delays of up to {1} events, one learner {2} times as fast")
  @CsvSource({"0, 0, 1", "0.5, 0, 1", "0, 200, 1", "0, 0, 5", "0.5, 200, 5"})
  void shouldSettleWhereItDoesWhateverBecomesOfMessages(double loss, int delay, int speed) {
    long seed = 11;
    try (AsyncLab lab = AsyncLab.ofRing("fresh-gradient", 0.1, seed)) {
      lab.rough(loss, delay).run(30_000, speed);
      assertThat(lab.values()).as("seed " + seed).containsExactly(LIMIT, within(1e-4));
    }
  }

  /** At γ = 2·w_ii a delay of one round is too much. */
  @ParameterizedTest
  @CsvSource({"0.66, true", "0.67, false"})
  void shouldStayStableUpToTwiceTheOwnWeight(double size, boolean isStable) {
    try (AsyncLab lab = AsyncLab.ofRing("fresh-gradient", size, 0)) {
      for (int round = 0; round < 10_000; round++) {
        lab.updateAll(1);
      }
      assertThat(Math.abs(lab.mean() - 2) < 1e-3).isEqualTo(isStable);
    }
  }
}
