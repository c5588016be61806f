package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.TestSettings;
import dev.starling.topology.Topologies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Algorithms that take the mean of what has come. */
class RunningMeanTest {
  @ParameterizedTest
  @CsvSource({"1, 0.601753", "4, 0.181584"})
  void shouldDrawModelsTogetherAsFastAsAnEpidemic(int targets, double factor) {
    // (1 − (1 − s/(n − 1))^n)/s − 1/(n − 1), the mean over all draws, for n = 16. A whole step
    // takes each learner to its own optimum: 0 to 15, whose squares about their mean sum to 340.
    AlgorithmSettings epidemic = TestSettings.of("wait-free-epidemic", 1, 1, 0, targets / 15.0);
    double[] optima = new double[16];
    for (int i = 0; i < optima.length; i++) {
      optima[i] = i;
    }
    int runs = 2_000;
    double left = 0;
    for (int seed = 0; seed < runs; seed++) {
      try (AsyncLab lab =
          new AsyncLab(epidemic, Topologies.parse("complete", 16, seed), optima, 1, seed)) {
        lab.updateAll(0);
        for (double model : lab.values()) {
          left += (model - 7.5) * (model - 7.5);
        }
      }
    }
    assertThat(left / runs / 340).isCloseTo(factor, within(0.01));
  }

  /** Own 0, and 1, 2 and 3 of ages 0, 1 and 2 at T = 1: (1 + 2/e + 3/e²)/(2 + 1/e + 1/e²). */
  @Test
  void shouldGiveOldModelsLessWeight() {
    assertThat(meanOf("age-aware", 1)).isCloseTo(0.855606, within(1e-6));
    assertThat(meanOf("age-aware", 1_000_000)).isCloseTo(1.5, within(1e-5));
  }

  /** The same at K = 3: (1 + 2/√2 + 3/√3)/(2 + 1/√2 + 1/√3). */
  @Test
  void shouldMixWhatIsBufferedAtOnce() {
    assertThat(meanOf("buffered", 3)).isCloseTo(1.262390, within(1e-6));
    assertThat(meanOf("buffered", 4)).as("no fourth sends").isCloseTo(1.262390, within(1e-6));
  }

  /** Of three neighbours one sends, again and again: K = 3 are never there. */
  @Test
  void shouldNotWaitForeverForABufferToFill() {
    AlgorithmSettings three = TestSettings.of("buffered", 3, 1, 0, 1);
    try (AsyncLab lab =
        new AsyncLab(three, Topologies.parse("complete", 4, 0), new double[4], 0, 0)) {
      for (int update = 0; update < BufferedGossip.LONGEST_WAIT; update++) {
        assertThat(lab.values()[0]).isZero();
        lab.hand(1, 0, 1, 0);
        lab.update(0);
      }
      assertThat(lab.values()[0]).isEqualTo(0.5);
    }
  }

  /** With one slot each model is mixed as it comes, half and half. */
  @Test
  void shouldPushWithAWeightOfOneHalfWhereNothingIsBuffered() {
    AlgorithmSettings one = TestSettings.of("buffered", 1, 1, 0, 1);
    try (AsyncLab lab =
        new AsyncLab(one, Topologies.parse("complete", 2, 0), new double[2], 0, 0)) {
      lab.models[0].fill(1);
      lab.hand(0, 1, 1, 0);
      assertThat(lab.values()).containsExactly(1, 0.5);
    }
  }

  /** The squared distance from the mean falls at the rate λ·(n + 1)/(2·(n − 1)) with one slot. */
  @Test
  void shouldDrawModelsTogetherAsFastAsPushesDo() {
    int learners = 16;
    AlgorithmSettings one = TestSettings.of("buffered", 1, 1, 0, 1.0 / (learners - 1));
    double left = 0;
    int runs = 2_000;
    for (int seed = 0; seed < runs; seed++) {
      try (AsyncLab lab =
          new AsyncLab(
              one, Topologies.parse("complete", learners, seed), new double[learners], 0, seed)) {
        for (int i = 0; i < learners; i++) {
          lab.models[i].fill(i);
        }
        lab.run(learners, 1);
        lab.settle();
        for (double model : lab.values()) {
          left += (model - lab.mean()) * (model - lab.mean());
        }
      }
    }
    double rate = (learners + 1) / (2.0 * (learners - 1));
    assertThat(left / runs / 340)
        .isCloseTo(StrictMath.pow(1 - rate / learners, learners), within(0.01));
  }

  private static double meanOf(String name, int every) {
    AlgorithmSettings settings = TestSettings.of(name, every, 1, 0, 1);
    try (AsyncLab lab =
        new AsyncLab(settings, Topologies.parse("complete", 4, 0), new double[4], 0, 0)) {
      for (int source = 1; source < 4; source++) {
        lab.hand(source, 0, source, source - 1);
      }
      return lab.values()[0];
    }
  }
}
