package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.SgdOptimizer;
import dev.starling.algorithm.TestSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.topology.Topologies;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What SWIFT, DivShare and gossip learning do with models that come. */
class AsyncMixingTest {
  /** One event takes row i of W: over all i that is I + (W − I)/n, whose columns sum to 1. */
  @Test
  void shouldKeepTheMeanOnAverageWhereAllAreEquallyFast() {
    double mean = 0;
    int runs = 3_000;
    for (int seed = 0; seed < runs; seed++) {
      try (AsyncLab lab = still("swift", 1, 1, 5, seed)) {
        lab.run(40, 1);
        mean += lab.mean() / runs;
      }
    }
    assertThat(mean).isCloseTo(2, within(0.03));
  }

  @Test
  void shouldLeaveAModelAloneThatNobodySendsTo() {
    try (AsyncLab lab = still("swift", 1, 1, 5, 0)) {
      lab.update(3);
      assertThat(lab.values()).containsExactly(0, 1, 2, 3, 4);
    }
  }

  @Test
  void shouldCutTheModelIntoPartsThatMakeUpTheWhole() {
    for (int parameters = 1; parameters < 40; parameters++) {
      AlgorithmSettings tenth = TestSettings.of("divshare", 10, 1, 0, 1);
      AlgorithmSetup setup =
          new AlgorithmSetup(
              tenth,
              new SgdOptimizer(0),
              parameters,
              0,
              0,
              0,
              Topologies.parse("ring", 3, 0),
              (learner, version) -> 0,
              TestSettings.modelOf(parameters));
      try (AsyncAlgorithm algorithm = AlgorithmRegistry.asynchronous(setup)) {
        int end = 0;
        for (int part = 0; part < algorithm.kinds(); part++) {
          assertThat(algorithm.firstOf(part)).isEqualTo(end);
          end = algorithm.endOf(part);
          assertThat(end).isGreaterThan(algorithm.firstOf(part));
        }
        assertThat(end).isEqualTo(parameters);
      }
    }
  }

  /** In one part it is epidemic learning; in three, what does not come stays. */
  @Test
  void shouldAverageEachPartByItself() {
    try (AsyncLab lab = still("divshare", 3, 1, 3, 0)) {
      lab.hand(1, 0, 6, 0);
      lab.hand(2, 0, 6, 0);
      assertThat(lab.models[0].toArray()).containsExactly(4, 0, 0);
    }
  }

  /** A link that carries a tenth of it all should carry it to all. */
  @Test
  void shouldSendThePartsInAnotherOrderEachTime() {
    int learners = 9;
    AlgorithmSettings all = TestSettings.of("divshare", 3, 1, 0, 1);
    int[] first = new int[learners];
    try (AsyncLab lab =
        new AsyncLab(
            all, Topologies.parse("complete", learners, 0), new double[learners], 0, 0, 3)) {
      for (int update = 0; update < 800; update++) {
        List<Integer> targets = new ArrayList<>();
        lab.algorithms.get(4).onUpdate(lab.models[4], update, AsyncLab.noting(targets));
        assertThat(targets).hasSize(3 * (learners - 1));
        first[targets.get(0)]++;
      }
    }
    for (int target = 0; target < learners; target++) {
      assertThat(first[target]).isBetween(target == 4 ? 0 : 60, target == 4 ? 0 : 140);
    }
  }

  /** Own steps in full, and the mean of the first two of three; the third is one too many. */
  @Test
  void shouldAddStepsOfOthersUpToALimit() {
    AlgorithmSettings half = TestSettings.of("draco", 100, 1, 0, 0.5);
    try (AsyncLab lab =
        new AsyncLab(
            half, Topologies.parse("complete", 5, 0), new double[] {8, 0, 0, 0, 0}, 0.5, 0)) {
      lab.hand(1, 0, 1, 0);
      lab.hand(2, 0, 2, 0);
      lab.hand(3, 0, 90, 0);
      lab.update(0);
      assertThat(lab.values()[0]).isEqualTo(4 + 1.5);
      lab.update(0);
      assertThat(lab.values()[0]).isEqualTo(5.5 + 1.25);
    }
  }

  /** Of 3 updates and of 1: (1·0 + 3·8)/4. */
  @Test
  void shouldWeighModelsByTheUpdatesThatMadeThem() {
    AlgorithmSettings settings = TestSettings.of("gossip-learning", 1, 1, 0, 1);
    try (AsyncLab lab =
        new AsyncLab(settings, Topologies.parse("complete", 2, 0), new double[] {0, 8}, 1, 0)) {
      lab.rough(1, 0).update(1);
      lab.update(1);
      lab.rough(0, 0).update(1);
      lab.settle();
      lab.update(0);
      assertThat(lab.values()).containsExactly(6, 8);
    }
  }

  /** Nobody trains, and models begin at 0, 1, 2 and so on, in all parameters. */
  private static AsyncLab still(String name, int every, double share, int learners, int seed) {
    AsyncLab lab =
        new AsyncLab(
            TestSettings.of(name, every, 1, 0, share),
            Topologies.parse("ring", learners, seed),
            new double[learners],
            0,
            seed,
            3);
    for (int i = 0; i < learners; i++) {
      lab.models[i].fill(i);
    }
    return lab;
  }
}
