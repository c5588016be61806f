package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exact mean of any number of learners in ⌈log₂ n⌉ rounds (kexinjinnn/DSGD-CECA). */
class CecaRoundTest {
  private static final long SEED = 8;

  /** Source: our own rounds by hand. */
  @Test
  void shouldTakeThreeRoundsForFiveLearners() {
    List<CecaRound> rounds = CecaRound.of(5, false);
    double[][] vectors = {Averaging.counting(5), new double[5]};

    assertThat(rounds).hasSize(3);
    assertAfter(rounds.get(0), vectors, 2, .5, 1.5, 2.5, 3.5);
    assertAfter(rounds.get(1), vectors, 2.333333, 1.666667, 1, 2, 3);
    assertAfter(rounds.get(2), vectors, 2, 2, 2, 2, 2);
  }

  /**
   * Source: our own computation. Learner i steps towards its own optimum i, by a tenth of the way
   * from the vector that it sends, and both of its vectors take that step.
   */
  @Test
  void shouldSettleNearTheCommonOptimumWithAStepInEachRound() {
    List<CecaRound> rounds = CecaRound.of(5, false);
    double[][] vectors = new double[2][5];
    for (int step = 0; step < 300; step++) {
      CecaRound round = rounds.get(step % rounds.size());
      for (int i = 0; i < 5; i++) {
        double towards = 0.1 * (i - vectors[round.sendsX() ? 0 : 1][i]);
        vectors[0][i] += towards;
        vectors[1][i] += towards;
      }
      apply(round, vectors);
    }
    assertThat(vectors[0])
        .containsExactly(
            new double[] {1.873948, 2.004999, 1.905354, 2.010488, 2.205211}, within(1e-6));
  }

  private static void assertAfter(CecaRound round, double[][] vectors, double... expected) {
    apply(round, vectors);
    assertThat(vectors[0]).containsExactly(expected, within(1e-6));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReachTheMeanOfAnyNumberOfLearners(boolean isPaired) {
    RandomStream random = RandomStream.named(SEED, "values", 0);
    for (int size = isPaired ? 2 : 1; size <= 1200; size += isPaired ? 2 : 1) {
      double[] x = new double[size];
      // What u begins with must not matter.
      double[] u = new double[size];
      Arrays.setAll(x, index -> random.nextGaussian());
      Arrays.setAll(u, index -> 1000 * random.nextGaussian());
      double mean = Arrays.stream(x).average().orElseThrow();
      double[][] vectors = {x, u};
      List<CecaRound> rounds = CecaRound.of(size, isPaired);

      rounds.forEach(round -> apply(round, vectors));

      String as = size + " learners, seed " + SEED;
      assertThat(rounds.size()).as(as).isEqualTo(32 - Integer.numberOfLeadingZeros(size - 1));
      Offset<Double> rounding = within(1e-9);
      assertThat(Arrays.stream(vectors[0]).min().orElseThrow()).as(as).isCloseTo(mean, rounding);
      assertThat(Arrays.stream(vectors[0]).max().orElseThrow()).as(as).isCloseTo(mean, rounding);
    }
  }

  private static void apply(CecaRound round, double[][] vectors) {
    double[] sent = vectors[round.sendsX() ? 0 : 1].clone();
    for (int i = 0; i < sent.length; i++) {
      double received = sent[round.source(i)];
      assertThat(round.target(round.source(i))).isEqualTo(i);
      vectors[0][i] = round.keptX() * vectors[0][i] + (1 - round.keptX()) * received;
      vectors[1][i] = round.keptU() * vectors[1][i] + (1 - round.keptU()) * received;
    }
  }

  @Test
  void shouldRefusePairsOfAnOddNumber() {
    assertThatThrownBy(() -> CecaRound.of(7, true)).hasMessageContaining("even");
    assertThatThrownBy(() -> Topologies.parse("ceca:1", 7, 1))
        .hasMessageContaining("not 7; nearest are 6 and 8");
  }
}
