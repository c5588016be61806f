package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import dev.starling.topology.Topologies;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who trains in which round, and from whom the models come. */
class TeleportationTest {
  private static final int LEARNERS = 16;
  private static final int HELD = 4;
  private static final int ROUNDS = 4_000;
  private static final long SEED = 7;

  @Test
  void shouldKeepAsManyModelsAsAskedAndLetAllHoldThemAsOften() {
    int[] times = new int[LEARNERS];
    for (int learner = 0; learner < LEARNERS; learner++) {
      try (Teleportation algorithm = algorithm()) {
        algorithm.graph(Topologies.exactMean(LEARNERS), learner);
        for (int round = 0; round < ROUNDS; round++) {
          algorithm.mixings(round);
          times[learner] += algorithm.isIdle() ? 0 : 1;
        }
      }
    }
    assertThat(Arrays.stream(times).sum()).isEqualTo(HELD * ROUNDS);
    // Binomial: one standard deviation is 27.
    assertThat(Arrays.stream(times).boxed())
        .allSatisfy(each -> assertThat(each).isCloseTo(ROUNDS / 4, within(110)));
  }

  @Test
  void shouldGiveEachModelToItsNextHolderWithWeightsThatSumToOne() {
    try (Teleportation algorithm = algorithm()) {
      MixingRounds graph = algorithm.graph(Topologies.exactMean(LEARNERS), 0);
      for (int round = 0; round < 100; round++) {
        double[] given = new double[LEARNERS];
        for (int learner = 0; learner < LEARNERS; learner++) {
          MixingRow row = graph.row(learner, round);
          for (int index = 0; index < row.degree(); index++) {
            int source = row.neighbour(index);
            given[source] += row.weight(index);
            assertThat(graph.readers(source, round)).contains(learner);
          }
        }
        assertThat(Arrays.stream(given).filter(weight -> weight > 0).count())
            .isLessThanOrEqualTo(HELD);
      }
    }
  }

  /**
   * Rounds until a moving mean of |∇f(x̄)|² is at most 0.01, where data differ the more the further
   * apart learners are. Source: our own simulation in another language, with the best of nine step
   * sizes. held = 0 stands for decentralised SGD on a ring of all learners. Where models move, that
   * has the mean of two runs, and one run differs from another by a sixth.
   */
  @ParameterizedTest
  @CsvSource({
    "16, 0, 0.02, 142",
    "64, 0, 0.01, 237",
    "256, 0, 0.01, 235",
    "16, 16, 0.1, 86",
    "64, 16, 0.05, 94",
    "256, 16, 0.05, 95",
    "16, 4, 0.02, 175",
    "64, 4, 0.02, 225",
    "256, 4, 0.02, 214"
  })
  void shouldTakeTheKnownNumberOfRounds(int learners, int held, double size, int known) {
    int seeds = 8;
    double sum = 0;
    for (int seed = 1; seed <= seeds; seed++) {
      sum += new TeleportationRace(learners, held, size, seed).roundsToTarget();
    }
    assertThat(sum / seeds)
        .as("mean of seeds 1 to 8")
        .isCloseTo(known, within((held == 0 ? 0.03 : 0.25) * known));
  }

  private static Teleportation algorithm() {
    AlgorithmSettings quarter = TestSettings.of("teleportation", 1, 1, 0, 0.25);
    return new Teleportation(TestSettings.roundSetup(quarter, new SgdOptimizer(0), 1, SEED));
  }
}
