package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.TestSettings;
import dev.starling.topology.Topologies;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NoLoCoTest {
  /** Of the heavy ball for optima 0 to 4, after 4, 8, 12 and 16 steps: computed apart. */
  private static final double[] MEANS = {0.481460, 1.087748, 1.610499, 1.965638};

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void shouldTakeTheMeanOnTheWayOfAHeavyBallWhoeverMeets(long seed) {
    try (AsyncLab lab = lab(TestSettings.of("noloco", 4, 0.7, 0.5), 0.1, seed)) {
      for (double mean : MEANS) {
        for (int update = 0; update < 4; update++) {
          lab.updateAll(0);
        }
        assertThat(lab.mean()).isCloseTo(mean, within(2e-6));
      }
    }
  }

  @Test
  void shouldAverageInPairsWithoutMomentum() {
    try (AsyncLab lab = lab(TestSettings.of("noloco", 1, 1, 0), 1, 3)) {
      lab.updateAll(0);
      // A whole step takes each to its own optimum; then i and s − i, modulo 5, take their mean.
      List<double[]> pairings = new ArrayList<>();
      for (int sum = 0; sum < 5; sum++) {
        double[] means = new double[5];
        for (int i = 0; i < 5; i++) {
          means[i] = (i + Math.floorMod(sum - i, 5)) / 2.0;
        }
        pairings.add(means);
      }
      assertThat(pairings).contains(lab.values());
    }
  }

  @Test
  void shouldSendNothingBeforeItHasSteppedItself() {
    try (AsyncLab lab = lab(TestSettings.of("noloco", 1, 0.7, 0.5), 0, 0)) {
      List<Integer> targets = new ArrayList<>();
      Outbox out = AsyncLab.noting(targets);
      for (int update = 1; update < 9; update++) {
        lab.algorithms.get(0).onUpdate(lab.models[0], update, out);
      }
      assertThat(targets).isEmpty();
      lab.update(0);
      for (int update = 1; update < 9; update++) {
        lab.algorithms.get(0).onUpdate(lab.models[0], update, out);
      }
      assertThat(targets).isNotEmpty();
    }
  }

  private static AsyncLab lab(AlgorithmSettings settings, double size, long seed) {
    return new AsyncLab(
        settings, Topologies.parse("complete", 5, seed), new double[] {0, 1, 2, 3, 4}, size, seed);
  }
}
