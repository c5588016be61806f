package dev.starling.learning.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.TestSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.data.DataSet;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.partition.Partitions;
import dev.starling.learning.KnownProblem;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Algorithms in rounds on a problem whose numbers are known: five learners on a ring with weights
 * 1/3, f_i(x) = (x − i)²/2, so that the common optimum is 2, from x = 0. The expected values were
 * computed from the formulas, apart from this code.
 */
@Tag("compute")
class RoundsTest {
  @TempDir private Path directory;

  private static final Offset<Double> ROUNDING = within(2e-5);

  @Test
  void shouldSettleBesideTheOptimumWithoutCorrection() {
    assertThat(after(400, "dsgd", 0.1, 0))
        .containsExactly(new double[] {1.912568, 1.819672, 2, 2.180328, 2.087432}, ROUNDING);
  }

  @Test
  void shouldLeaveTheCommonOptimumAtOnceWithoutCorrection() {
    // A tenth of the way to each learner's own optimum, and the mean with both neighbours.
    assertThat(
            KnownProblem.FIVE
                .withOptima(learner -> learner - 2)
                .after(1, TestSettings.of("dsgd", 1, 1, 0), 0.1, 0))
        .containsExactly(new double[] {-1 / 30.0, -0.1, 0, 0.1, 1 / 30.0}, ROUNDING);
  }

  @Test
  void shouldSettleFurtherApartWhenTheOwnStepIsNotMixed() {
    assertThat(after(400, "dsgd-awc", 0.1, 0))
        .containsExactly(new double[] {1.745068, 1.758725, 2, 2.241275, 2.254932}, ROUNDING);
  }

  @Test
  void shouldSettleAsAtATenfoldStepWithMomentumOfNineTenths() {
    assertThat(after(2_000, "dsgd", 0.01, 0.9))
        .containsExactly(new double[] {1.912568, 1.819672, 2, 2.180328, 2.087432}, within(1e-4));
  }

  @Test
  void shouldSettleNearerWithQuasiGlobalMomentum() {
    assertThat(after(3_000, "qg-dmsgd", 0.01, 0))
        .containsExactly(new double[] {1.990138, 1.980217, 2, 2.019783, 2.009862}, within(1e-4));
  }

  @Test
  void shouldFollowTheBenchmarksRuleWithTheHeavyBall() {
    // W·x after ten times z = W·x, m ← 0.9·m + g(z) − (z − x)/γ, x ← x − γ·m, which is the form in
    // aparna-aketi/global_update_tracking.
    AlgorithmSettings heavy =
        TestSettings.with(TestSettings.of("qg-dmsgd", 1, 1, 0.9), "heavy-ball", 1);
    assertThat(after(10, heavy, 0.1, 0))
        .containsExactly(new double[] {3.079701, 3.006944, 3.177579, 3.348214, 3.275457}, ROUNDING);
  }

  @Test
  void shouldDriftApartBetweenTwoMeansAndMeetInEach() {
    AlgorithmSettings fifth = TestSettings.of("local-sgd", 5, 1, 0);
    // Four steps after a mean: (1 − 0.9⁴)·max|c_i − 2|.
    assertThat(farthest(after(204, fifth, 0.1, 0))).isCloseTo(0.6878, ROUNDING);
    assertThat(farthest(after(205, fifth, 0.1, 0))).isCloseTo(0, ROUNDING);
  }

  @ParameterizedTest
  @CsvSource({"401, 0.1", "402, 0.14", "403, 0.161", "404, 0"})
  void shouldStrayALittleBetweenTwoMeansWithGossip(int updates, double farthest) {
    AlgorithmSettings fourth = TestSettings.of("gossip-pga", 4, 1, 0);
    assertThat(farthest(after(updates, fourth, 0.1, 0))).isCloseTo(farthest, within(5e-4));
  }

  @Test
  void shouldBeParallelSgdWhenAllAreNeighbours() {
    AlgorithmSettings every = TestSettings.of("gossip-pga", 1, 1, 0);
    double[] parallel = after(30, "psgd", 0.1, 0);
    assertThat(parallel[0]).isCloseTo(2 * (1 - StrictMath.pow(0.9, 30)), ROUNDING);
    assertThat(after(30, every, 0.1, 0)).containsExactly(parallel, ROUNDING);
    assertThat(after(30, TestSettings.of("local-sgd", 1, 1, 0), 0.1, 0))
        .containsExactly(parallel, ROUNDING);
  }

  @ParameterizedTest
  @CsvSource({
    "gradient-tracking, 1, 1.9",
    "gradient-tracking, 5, 1.217514",
    "gradient-tracking, 10, 0.701721",
    "gradient-tracking, 50, 0.010308",
    "gradient-tracking, 100, 5.3e-5",
    "gradient-tracking, 200, 0",
    "d2, 5, 1.195813",
    "d2, 10, 0.701687",
    "d2, 50, 0.010308",
    "d2, 100, 5.3e-5",
    "exact-diffusion, 5, 1.26072",
    "exact-diffusion, 10, 0.745694",
    "exact-diffusion, 50, 0.010315",
    "exact-diffusion, 100, 5.3e-5"
  })
  void shouldMeetTheCommonOptimumWithCorrection(String algorithm, int updates, double error) {
    double worst = 0;
    // Counted from the optimum, near which float32 is finest: what these take back adds up.
    AlgorithmSettings corrected = TestSettings.of(algorithm, 1, 1, 0);
    for (double x : KnownProblem.FIVE.about2().after(updates, corrected, 0.1, 0)) {
      worst = Math.max(worst, Math.abs(x));
    }
    assertThat(worst).isCloseTo(error, within(3e-6));
  }

  @ParameterizedTest
  @CsvSource({
    "4, 0.914774",
    "8, 1.801125",
    "12, 2.454682",
    "16, 2.791830",
    "20, 2.831600",
    "400, 2"
  })
  void shouldCarryTheCommonModelOnWithNesterovsMomentum(int updates, double common) {
    assertThat(after(updates, TestSettings.of("diloco", 4, 0.7, 0.9), 0.1, 0))
        .containsExactly(new double[] {common, common, common, common, common}, ROUNDING);
  }

  /** G after 4, 8 and 12 updates, of which each time the last two are made while models travel. */
  @ParameterizedTest
  @CsvSource({"0, 0.505400, 1.098545, 1.681270", "0.5, 0.505400, 1.196795, 1.733251"})
  void shouldGoOnWithUpdatesWhileModelsAreOnTheirWay(
      double own, double first, double second, double third) {
    AlgorithmSettings overlapping =
        TestSettings.overlapping(TestSettings.of("diloco", 4, 0.7, 0.9), 2, own);
    int updates = 0;
    double mean = 0;
    for (double common : new double[] {first, second, third}) {
      updates += 4;
      double trained = 2 - (2 - mean) * StrictMath.pow(0.9, 4);
      double[] models = after(updates, overlapping, 0.1, 0);
      mean = Arrays.stream(models).average().orElseThrow();
      assertThat((mean - own * trained) / (1 - own)).isCloseTo(common, within(3e-6));
    }
  }

  /** All four updates of a round count, though two of them are made while models travel. */
  @ParameterizedTest
  @CsvSource({"4, 0.687800", "8, 1.139066", "12, 1.435141", "400, 2"})
  void shouldLoseNoUpdateThatIsMadeWhileModelsTravel(int updates, double mean) {
    AlgorithmSettings overlapping =
        TestSettings.overlapping(TestSettings.of("local-sgd", 4, 1, 0), 2, 0);
    double[] models = after(updates, overlapping, 0.1, 0);
    assertThat(Arrays.stream(models).average().orElseThrow()).isCloseTo(mean, within(3e-6));
    if (updates == 400) {
      assertThat(models)
          .containsExactly(new double[] {1.733252, 1.866626, 2, 2.133374, 2.266748}, ROUNDING);
    }
  }

  @Test
  void shouldKeepTheMeanOfAllModelsWhoeverIsReached() {
    // Gradients of this problem sum to 0 where the mean of all models is 2, wherever each is.
    double[] models = after(600, TestSettings.of("fedpbc", 1, 1, 0, 0.4), 0.1, 0);
    assertThat(Arrays.stream(models).average().orElseThrow()).isCloseTo(2, ROUNDING);
    assertThat(models[0]).isLessThan(models[4]);
  }

  @Test
  void shouldFindTheCommonOptimumHoweverSeldomSomeAreReached() {
    // Reached with p_i = 0.1 + 0.08·i, so that a server's mean ends at 6.04: the mean of p_i·i is
    // 5.93.
    AlgorithmSettings uneven =
        TestSettings.with(TestSettings.of("fedpbc", 1, 1, 0, 0.82), "min-participation", 0.1);
    double[] models = KnownProblem.FIVE.of(10).stepping(5).after(100, uneven, 0.05, 0);
    assertThat(Arrays.stream(models).average().orElseThrow()).isCloseTo(4.5, within(1e-4));
  }

  /**
   * The mean of all gradients is that of all models less 2, so the mean goes the way of one model
   * with all data, wherever each learner is.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "psgd",
        "local-sgd",
        "vrl-sgd",
        "dsgd",
        "dsgd-awc",
        "gradient-tracking",
        "exact-diffusion",
        "d2",
        "gossip-pga",
        "fedpbc"
      })
  void shouldMoveTheMeanAsOneModelWithAllDataMoves(String algorithm) {
    for (int updates : new int[] {1, 2, 7, 30}) {
      double[] models = after(updates, TestSettings.of(algorithm, 4, 1, 0, 0.5), 0.1, 0);
      assertThat(Arrays.stream(models).average().orElseThrow())
          .as("after %d updates", updates)
          .isCloseTo(2 * (1 - StrictMath.pow(0.9, updates)), within(3e-6));
    }
  }

  /** Source: arithmetic; each says what the first becomes with these numbers. */
  @ParameterizedTest
  @CsvSource({
    "dsgd, 1, complete, psgd, 1",
    "gossip-pga, 1000, ring, dsgd, 1",
    "diloco, 4, ring, local-sgd, 4",
    "streaming-diloco, 4, ring, diloco, 4"
  })
  void shouldBecomeAnother(String first, int every, String graph, String second, int itsEvery) {
    AlgorithmSettings one = TestSettings.of(first, every, 1, 0);
    AlgorithmSettings other = TestSettings.of(second, itsEvery, 1, 0);
    assertThat(KnownProblem.FIVE.on(graph).after(30, one, 0.1, 0))
        .containsExactly(after(30, other, 0.1, 0), ROUNDING);
  }

  @ParameterizedTest
  @CsvSource({"1, 0.6878", "2, 0.51585", "3, 0.3439", "4, 0.17195", "5, 0"})
  void shouldDriftLessWhereMoreLearnersHaveTheSameData(int copies, double farthest) {
    DataSet values = new DataSet("values", 1, 5, new float[5], new float[] {0, 1, 2, 3, 4});
    Partitions parts = Partitioners.parse("copies:" + copies + ":sorted").partition(values, 5, 1);
    KnownProblem shared =
        KnownProblem.FIVE.withOptima(
            learner -> Arrays.stream(parts.rows(learner)).average().orElseThrow());
    AlgorithmSettings fifth = TestSettings.of("local-sgd", 5, 1, 0);
    assertThat(farthest(shared.after(204, fifth, 0.1, 0))).isCloseTo(farthest, ROUNDING);
  }

  /**
   * Before a parameter is mixed, which happens with probability p = 1/H, the farthest learner has
   * drifted by 2·(1 − p·a/(1 − (1 − p)·a)) in the mean, where a = 0.9; after a round it has not
   * been mixed with 1 − p. The standard error is 0.04.
   */
  @Test
  void shouldDriftApartUntilAPartIsDrawn() {
    AlgorithmSettings sparse = TestSettings.of("sparta", 4, 1, 0);
    KnownProblem rested = KnownProblem.FIVE.withOptima(learner -> learner - 2);
    int runs = 150;
    double sum = 0;
    for (int seed = 0; seed < runs; seed++) {
      sum += farthest(rested.drawnWith(seed).after(20, sparse, 0.1, 0), 0);
    }
    assertThat(sum / runs).isCloseTo(0.75 * 0.615385, within(0.12));
  }

  /** With nothing left out and γ = 1 it is decentralised SGD. */
  @Test
  void shouldSettleAsDecentralisedSgdWhereNothingIsLeftOut() {
    assertThat(after(30, TestSettings.of("choco", 1, 1, 0), 0.1, 0))
        .containsExactly(after(30, "dsgd", 0.1, 0), ROUNDING);
  }

  /** Whatever is left out, mixing keeps the mean: here that of SGD on the mean gradient. */
  @ParameterizedTest
  @ValueSource(strings = {"top-k:0.15", "random-k:0.15"})
  void shouldKeepTheMeanWithCompressedDifferences(String compression) {
    AlgorithmSettings packed = TestSettings.of("choco", 1, 0.1, 0).compressedBy(compression);
    double[] models = after(300, packed, 0.1, 0);
    assertThat(Arrays.stream(models).average().orElseThrow()).isCloseTo(2, within(1e-3));
    assertThat(farthest(models)).isBetween(0.1, 1.9);
  }

  /** Clipping at the farthest model clips nothing. */
  @Test
  void shouldMixAsEverWhereNobodyIsHeldToLie() {
    AlgorithmSettings plain = TestSettings.of("dsgd", 1, 1, 0);
    assertThat(after(30, TestSettings.mixedBy(plain, "clipped:0"), 0.1, 0))
        .containsExactly(after(30, plain, 0.1, 0), ROUNDING);
  }

  @Test
  void shouldRefuseAnOverlapThatReachesTheNextMixing() {
    assertThatThrownBy(() ->
            after(8, TestSettings.overlapping(TestSettings.of("diloco", 4, 1, 0), 4, 0), 0.1, 0))
        .hasMessage(
            "algorithm.overlap-updates must be below 4, the updates between two averages, was 4");
  }

  @Test
  void shouldRefuseAnOverlapOfPartsBeforeALearnerIsMade() {
    AlgorithmSettings quarters =
        TestSettings.overlapping(TestSettings.of("streaming-diloco", 50, 1, 0, 0.25), 20, 0);
    assertThatThrownBy(() ->
            AlgorithmRegistry.get("streaming-diloco")
                .requireFits(Topologies.parse("complete", 4, 0), quarters))
        .hasMessageStartingWith("algorithm.overlap-updates must be below 12");
  }

  @Test
  void shouldRefuseMoreNeighboursThanModelsCanBeKeptOf() {
    AlgorithmSettings dsgd = TestSettings.mixedBy(TestSettings.of("dsgd", 1, 1, 0), "trimmed");
    AlgorithmSettings epidemic =
        TestSettings.mixedBy(TestSettings.of("epidemic", 1, 1, 0, 0.9), "krum");
    Topology complete = Topologies.parse("complete", 100, 1);
    Topology ring = Topologies.parse("ring", 100, 1);
    AlgorithmSpec kind = AlgorithmRegistry.get("dsgd");
    assertThat(kind.requireFits(ring, dsgd)).isSameAs(kind);
    assertThat(kind.requireFits(complete, TestSettings.mixedBy(dsgd, "mean"))).isSameAs(kind);
    assertThatThrownBy(() -> kind.requireFits(complete, dsgd))
        .hasMessageContaining("at most 64 neighbours each, and learner 0 has 99; exponential");
    assertThatThrownBy(() -> AlgorithmRegistry.get("epidemic").requireFits(ring, epidemic))
        .hasMessageContaining("a smaller algorithm.fanout-fraction would do");
  }

  @Test
  void shouldDivergeWithD2WhereAnEigenvalueIsTooLow() throws IOException {
    Path ring = directory.resolve("ring.edges");
    Files.write(ring, List.of("0 1 0.4", "1 2 0.4", "2 3 0.4", "3 0 0.4"));
    KnownProblem four = KnownProblem.FIVE.of(4).on("edges:" + ring);
    AlgorithmSettings d2 = TestSettings.of("d2", 1, 1, 0);
    AlgorithmSettings halved = TestSettings.of("exact-diffusion", 1, 1, 0);

    assertThat(Math.abs(four.after(60, d2, 0.1, 0)[0])).isGreaterThan(1e8);
    assertThat(four.after(200, halved, 0.1, 0))
        .containsExactly(new double[] {1.5, 1.5, 1.5, 1.5}, ROUNDING);
    Topology graph = Topologies.parse("edges:" + ring, 4, 1);
    assertThatThrownBy(() -> AlgorithmRegistry.get("d2").requireFits(graph, d2))
        .hasMessageContaining("λ_min = -0.600");
  }

  @Test
  void shouldScaleStepsAlikeForAllLearners() {
    // After the first mean v is that of g², (0 + 1 + 4 + 9 + 16)/5 at x = 0; then x = 0.2 for all.
    double first = 0.2;
    double scale = Math.sqrt(6);
    double second = first - 0.1 * (first - 2) / scale;
    assertThat(after(2, TestSettings.of("savic", 1, 1, 0), 0.1, 0))
        .containsExactly(new double[] {second, second, second, second, second}, ROUNDING);
  }

  @Test
  void shouldLetOnlySomeTrainAndStillMeetNearTheOptimum() {
    AlgorithmSettings half = TestSettings.of("teleportation", 1, 1, 0, 0.4);
    for (double model : after(3_000, half, 0.002, 0)) {
      assertThat(model).isCloseTo(2, within(0.2));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0.601753", "4, 0.181584"})
  void shouldDrawModelsTogetherAsFastAsAnEpidemic(int targets, double factor) {
    // (1 − (1 − s/(n − 1))^n)/s − 1/(n − 1), the mean over all draws, for n = 16. A whole step
    // takes each learner to its own optimum, so that what is mixed is 0 to 15, whose squares about
    // their mean sum to 340. The standard error of so many runs is 0.007 at s = 1.
    AlgorithmSettings epidemic = TestSettings.of("epidemic", 1, 1, 0, targets / 15.0);
    int runs = 400;
    double left = 0;
    for (int seed = 0; seed < runs; seed++) {
      for (double model : KnownProblem.FIVE.of(16).drawnWith(seed).after(1, epidemic, 1, 0)) {
        left += (model - 7.5) * (model - 7.5);
      }
    }
    assertThat(left / runs / 340).isCloseTo(factor, within(0.02));
  }

  /** Largest distance from the optimum. */
  private static double farthest(double[] models) {
    return farthest(models, 2);
  }

  private static double farthest(double[] models, double optimum) {
    return Arrays.stream(models).map(model -> Math.abs(model - optimum)).max().orElseThrow();
  }

  private static double[] after(int updates, String algorithm, double size, double momentum) {
    return after(updates, TestSettings.of(algorithm, 1, 1, 0.9), size, momentum);
  }

  private static double[] after(
      int updates, AlgorithmSettings algorithm, double size, double momentum) {
    return KnownProblem.FIVE.after(updates, algorithm, size, momentum);
  }
}
