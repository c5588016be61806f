package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.TestSettings;
import dev.starling.topology.Topologies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PairAveragingTest {
  private static final AlgorithmSettings PAIRS = TestSettings.of("ad-psgd", 1, 1, 0, 1);

  @Test
  @Tag("compute")
  void shouldKeepTheSumWhateverBecomesOfMessages() {
    for (int seed = 0; seed < 1_000; seed++) {
      int learners = 3 + seed % 6;
      try (AsyncLab lab = still(learners, seed)) {
        double mean = lab.mean();
        lab.rough(0.1 * (seed % 8), seed % 30).run(200, 1 + seed % 4);
        // Whatever is owed is told with the next answer: all ask all again, and nothing is lost.
        lab.rough(0, 0).run(60 * learners * learners, 1);
        lab.settle();
        assertThat(lab.mean()).as("seed " + seed).isCloseTo(mean, within(1e-4));
        assertThat(lab.values()[seed % learners]).as("seed " + seed).isCloseTo(mean, within(1e-3));
      }
    }
  }

  @Test
  void shouldKeepTheSumWhereAllComeBackFromTheirCheckpoints() {
    for (int seed = 0; seed < 100; seed++) {
      try (AsyncLab lab = still(5, seed)) {
        lab.run(400, 1);
        lab.settle();
        double mean = lab.mean();
        for (int i = 0; i < 5; i++) {
          lab.models[i].set(0, lab.models[i].get(0) + i - 2);
          lab.bringBack(i, lab.models[i].get(0), lab.save(i));
        }
        lab.run(400, 1);
        lab.settle();
        assertThat(lab.mean()).as("seed " + seed).isCloseTo(mean, within(1e-4));
      }
    }
  }

  /** W of one meeting averages to I − Σ P_ij·(e_i − e_j)(e_i − e_j)ᵀ/2, and squares by as much. */
  @Test
  void shouldDrawModelsTogetherByOnePartInAllOthersWithEachMeeting() {
    int learners = 6;
    double left = 0;
    double before = 0;
    for (int seed = 0; seed < 4_000; seed++) {
      try (AsyncLab lab = still(learners, seed)) {
        before += spread(lab);
        lab.run(1, 1);
        lab.settle();
        left += spread(lab);
      }
    }
    assertThat(left / before).isCloseTo(1 - 1.0 / (learners - 1), within(0.01));
  }

  /** Nobody trains, and models begin at 0, 1, 2 and so on. */
  private static AsyncLab still(int learners, int seed) {
    AsyncLab lab =
        new AsyncLab(
            PAIRS, Topologies.parse("complete", learners, seed), new double[learners], 0, seed);
    for (int i = 0; i < learners; i++) {
      lab.models[i].fill(i);
    }
    return lab;
  }

  private static double spread(AsyncLab lab) {
    double sum = 0;
    for (double value : lab.values()) {
      sum += (value - lab.mean()) * (value - lab.mean());
    }
    return sum;
  }
}
