package dev.starling.data.preprocessing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class QuickselectTest {
  private static final long SEED = 65;
  private static final double[] EXTREMES = {
    Double.NEGATIVE_INFINITY,
    -Double.MAX_VALUE,
    Double.MIN_VALUE,
    Double.MAX_VALUE,
    Double.POSITIVE_INFINITY
  };

  @Test
  void shouldAgreeWithSortingAmongTiesAndInfinities() {
    Random random = new Random(SEED);
    for (int trial = 0; trial < 2000; trial++) {
      int count = 1 + random.nextInt(60);
      int levels = 1 + random.nextInt(40);
      double[] values = new double[count + 1];
      Arrays.setAll(
          values,
          i ->
              random.nextInt(4) == 0
                  ? EXTREMES[random.nextInt(EXTREMES.length)]
                  : random.nextInt(levels));
      double[] sorted = Arrays.stream(values, 0, count).sorted().toArray();
      int rank = random.nextInt(count);

      double found = Quickselect.select(values, count, rank);

      assertThat(new double[] {found, values[rank]})
          .as("trial %d, seed %d", trial, SEED)
          .containsOnly(sorted[rank]);
      assertThat(Arrays.stream(values, 0, rank).sorted().toArray())
          .as("trial %d, seed %d", trial, SEED)
          .isEqualTo(Arrays.copyOf(sorted, rank));
    }
  }
}
