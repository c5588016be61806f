package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One neighbour a round, drawn anew (EquiTopo, arXiv 2210.07881). */
class EquiDynTest {

  /** Source: the authors' scan, by hand; −1 stays alone. */
  @Test
  void shouldPairLearnersAsTheScanDoes() {
    assertThat(partners(6, 2, 0)).containsExactly(2, 3, 0, 1, -1, -1);
    assertThat(partners(5, 1, 0)).containsExactly(1, 0, 3, 2, -1);
    assertThat(partners(7, 3, 1)).containsExactly(-1, 4, 5, 6, 1, 2, 3);
  }

  @Test
  void shouldFindEachPartnerWithoutTheScan() {
    for (int size = 2; size <= 40; size++) {
      for (int offset = 1; offset < size; offset++) {
        int start = (7 * offset + size) % size;
        assertThat(partners(size, offset, start))
            .as("n = %d, u = %d, s = %d", size, offset, start)
            .isEqualTo(scanned(size, offset, start));
      }
    }
  }

  private static int[] partners(int size, int offset, int start) {
    int[] partners = new int[size];
    EquiDynDraw draw = new EquiDynDraw(offset, start);
    Arrays.setAll(partners, learner -> draw.partner(learner, size));
    return partners;
  }

  private static int[] scanned(int size, int offset, int start) {
    int[] partners = new int[size];
    Arrays.fill(partners, -1);
    for (int step = 0; step < size; step++) {
      int i = (start + step) % size;
      int j = (i + offset) % size;
      if (partners[i] < 0 && partners[j] < 0) {
        partners[i] = j;
        partners[j] = i;
      }
    }
    return partners;
  }

  /**
   * The largest share of the squared spread that is left after a round, on average over all draws.
   * Source: (1−η)² + η²·(1 − 2/n) one way; in pairs all draws, worked out one by one. The average
   * over draws is alike from every learner, so that waves around the learners are its extremes.
   */
  @ParameterizedTest
  @CsvSource({
    "false,0.5,5,0.4", "false,0.5,8,0.4375", "false,0.5,17,0.470588",
    "false,0.53,5,0.38944", "false,0.53,8,0.431575", "false,0.53,17,0.468753",
    "true,0.5,5,0.52", "true,0.5,8,0.507812", "true,0.5,17,0.548107"
  })
  void shouldShrinkTheSpreadAsMuchAsTheFormulaSays(
      boolean isPaired, double eta, int size, double expected) {
    EquiDynRounds rounds = new EquiDynRounds(size, isPaired, eta, 1);
    double left = 0;
    for (int waves = 1; waves <= size / 2; waves++) {
      double[] x = new double[size];
      double angle = 2 * Math.PI * waves / size;
      Arrays.setAll(x, index -> StrictMath.cos(angle * index));
      left = Math.max(left, meanSpreadAfter(rounds, x) / spread(x));
    }
    assertThat(left).isCloseTo(expected, within(1e-6));
  }

  /** Over all draws of u and s, which are equally likely. */
  private static double meanSpreadAfter(EquiDynRounds rounds, double... x) {
    int size = x.length;
    double sum = 0;
    for (int offset = 1; offset < size; offset++) {
      for (int start = 0; start < size; start++) {
        EquiDynDraw draw = new EquiDynDraw(offset, start);
        double[] mixed = new double[size];
        for (int i = 0; i < size; i++) {
          MixingRow row = rounds.row(i, draw);
          mixed[i] = row.own() * x[i];
          mixed[i] += row.degree() == 0 ? 0 : row.weight(0) * x[row.neighbour(0)];
        }
        sum += spread(mixed);
      }
    }
    return sum / ((size - 1) * size);
  }

  private static double spread(double... x) {
    double mean = Arrays.stream(x).average().orElseThrow();
    return Arrays.stream(x).map(value -> (value - mean) * (value - mean)).sum();
  }

  @Test
  void shouldDrawTheSameRoundForAllAndAnotherNext() {
    MixingRounds rounds = Topologies.parse("od-equidyn", 1000, 4).rounds();
    MixingRounds again = Topologies.parse("od-equidyn", 1000, 4).rounds();

    int first = rounds.row(0, 9).neighbour(0);
    assertThat(again.row(500, 9).neighbour(0)).isEqualTo((first + 500) % 1000);
    assertThat(rounds.row(0, 10).neighbour(0)).isNotEqualTo(first);
  }
}
