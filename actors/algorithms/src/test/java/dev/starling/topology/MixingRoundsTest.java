package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Repeated averaging from x_i = i, against tables of published partial averages and own rounds. */
class MixingRoundsTest {
  @TempDir Path directory;

  /** Source: the partial-averaging table of a tutorial on decentralised SGD, BlueFog's ring. */
  @Test
  void shouldAverageOverARingAsThePublishedTableDoes() {
    MixingRounds ring = Averaging.rounds("ring", 5);
    Offset<Double> printed = within(0.005);

    assertThat(Averaging.averaged(ring, 1))
        .containsExactly(new double[] {1.67, 1, 2, 3, 2.33}, printed);
    assertThat(Averaging.averaged(ring, 5))
        .containsExactly(new double[] {1.95, 1.93, 2.00, 2.07, 2.05}, printed);
  }

  /**
   * Source: the same tutorial, whose graph goes the other way round: its learner i is our 4 − i.
   * Its row for ten rounds does not keep the sum; that one was computed.
   */
  @Test
  void shouldAverageOverAnExponentialGraphAsThePublishedTableDoes() {
    MixingRounds exponential = Averaging.rounds("exponential", 5);

    assertThat(Averaging.averaged(exponential, 1))
        .containsExactly(new double[] {1.75, 1.5, 2.5, 2.25, 2}, within(1e-9));
    assertThat(Averaging.averaged(exponential, 5))
        .containsExactly(new double[] {2.002, 2.001, 2, 1.999, 1.998}, within(0.001));
    assertThat(Averaging.farthest(Averaging.averaged(exponential, 10))).isLessThan(2e-6);
  }

  /** Source: the matrix for six learners in the same tutorial. */
  @Test
  void shouldWeighFourLearnersAlikeOnAnExponentialGraphOfSix() {
    double[][] w = Averaging.matrix(Averaging.rounds("exponential", 6), 0);
    for (int i = 0; i < 6; i++) {
      for (int away = 0; away < 6; away++) {
        boolean isRead = away == 0 || away == 1 || away == 2 || away == 4;
        assertThat(w[i][(i + away) % 6]).isEqualTo(isRead ? 0.25 : 0);
      }
    }
  }

  /** Source: any τ rounds in a row are all of them, and their order does not matter. */
  @Test
  void shouldMeetTheMeanWhereverOnePeerRoundsBegin() {
    for (String spec : List.of("one-peer-exponential", "one-peer-hypercube")) {
      MixingRounds rounds = Averaging.rounds(spec, 16);
      for (int first = 0; first < 4; first++) {
        double[] x = Averaging.counting(16);
        for (int round = first; round < first + 4; round++) {
          x = MixingMatrix.of(rounds, round).times(x);
        }
        assertThat(Averaging.farthest(x)).as("%s from round %d", spec, first).isLessThan(1e-9);
      }
    }
  }

  /** Source: computed to four digits; the printed row of the same table does not keep the sum. */
  @Test
  void shouldKeepTheSumWhereThePublishedTableLosesIt() {
    assertThat(Averaging.averaged(Averaging.rounds("ring", 5), 10))
        .containsExactly(new double[] {1.9979, 1.9966, 2, 2.0034, 2.0021}, within(5e-5));
  }

  /**
   * Source: our own rounds of exact arithmetic, until max |x_i − mean| is below 10⁻⁶; a grid or
   * torus has the largest divisor of n up to √n as rows.
   */
  @ParameterizedTest
  @CsvSource({
    "ring,24,68,297,1252",
    "grid,0,90,112,431",
    "torus,0,22,31,118",
    "star,64,112,245,521",
    "exponential,11,20,27,33",
    "one-peer-exponential,27,3,4,5",
    "base-graph:1,5,3,4,5",
    "base-graph:2,3,3,4,5",
    "base-graph:3,3,2,2,3",
    "base-graph:4,1,2,2,3"
  })
  void shouldTakeTheKnownNumberOfRounds(String spec, int five, int eight, int sixteen, int more) {
    if (five > 0) {
      assertThat(Averaging.roundsToAgree(Averaging.rounds(spec, 5))).as("n = 5").isEqualTo(five);
    }
    assertThat(Averaging.roundsToAgree(Averaging.rounds(spec, 8))).as("n = 8").isEqualTo(eight);
    assertThat(Averaging.roundsToAgree(Averaging.rounds(spec, 16))).as("n = 16").isEqualTo(sixteen);
    assertThat(Averaging.roundsToAgree(Averaging.rounds(spec, 32))).as("n = 32").isEqualTo(more);
  }

  /** Source: our own rounds, the mean of 10 seeds, which others should meet within a fifth. */
  @ParameterizedTest
  @CsvSource({
    "od-equidyn,5,26", "od-equidyn,8,25", "od-equidyn,16,29", "od-equidyn,32,33",
    "ou-equidyn,5,34", "ou-equidyn,8,27", "ou-equidyn,16,42", "ou-equidyn,32,51"
  })
  void shouldTakeAboutTheKnownNumberOfDrawnRounds(String spec, int learners, double known) {
    double sum = 0;
    int seeds = 100;
    for (long seed = 1; seed <= seeds; seed++) {
      sum += Averaging.roundsToAgree(Topologies.parse(spec, learners, seed).rounds());
    }
    assertThat(sum / seeds).as("mean of seeds 1 to 100").isCloseTo(known, within(known / 5));
  }

  @Test
  void shouldAgreeInOneRoundOnACompleteGraph() {
    assertThat(Averaging.averaged(Averaging.rounds("complete", 7), 1))
        .containsExactly(new double[] {3, 3, 3, 3, 3, 3, 3}, within(1e-12));
  }

  @Test
  void shouldGiveBothEndsOfAnEdgeTheSameWeightUnderMetropolisHastings() {
    MixingRounds star = Averaging.rounds("star", 5);

    assertThat(star.row(0, 0).weight(2)).isEqualTo(0.2);
    assertThat(star.row(4, 0).weight(0)).isEqualTo(0.2);
    assertThat(star.row(0, 0).own()).isCloseTo(0.2, within(1e-12));
    assertThat(star.row(4, 0).own()).isCloseTo(0.8, within(1e-12));
  }

  @Test
  void shouldMoveTheMeanOnAnIrregularDirectedGraph() throws IOException {
    MixingRounds star = directed("0 1", "0 2", "0 3", "0 4", "1 0", "2 0", "3 0", "4 0");

    // The centre takes the mean 2; leaf i takes half of its own i and half of the centre's 0.
    assertThat(Averaging.averaged(star, 1))
        .containsExactly(new double[] {2, 0.5, 1, 1.5, 2}, within(1e-12));
    assertThat(star.keepsMean()).isFalse();
    assertThat(star.isSymmetric()).isFalse();
  }

  @Test
  void shouldMultiplyWithTheTransposeAsTheMatrixSays() throws IOException {
    MixingRounds rounds = directed("0 1", "1 2", "2 3", "3 0", "0 2", "4 1", "2 4");
    double[] x = {1, -2, 3, 5, 7};
    double[] y = {2, 1, -1, 4, -3};

    MixingMatrix matrix = MixingMatrix.of(rounds, 0);

    assertThat(dot(y, matrix.times(x))).isCloseTo(dot(matrix.transposedTimes(y), x), within(1e-12));
  }

  private MixingRounds directed(String... lines) throws IOException {
    Path file = directory.resolve("directed.edges");
    Files.write(file, List.of(lines));
    return Topologies.parse("directed-edges:" + file, 5, 1).rounds();
  }

  private static double dot(double[] x, double[] y) {
    double sum = 0;
    for (int i = 0; i < x.length; i++) {
      sum += x[i] * y[i];
    }
    return sum;
  }
}
