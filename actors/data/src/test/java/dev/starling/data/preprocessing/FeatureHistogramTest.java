package dev.starling.data.preprocessing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FeatureHistogramTest {
  private static float[] numbers(Random random) {
    float[] numbers = new float[random.nextInt(1, random.nextBoolean() ? 50 : 5000)];
    double scale = StrictMath.pow(10, random.nextInt(-6, 7));
    double offset = random.nextBoolean() ? 0 : 1000 * scale;
    for (int row = 0; row < numbers.length; row++) {
      double number = random.nextBoolean() ? random.nextInt(3) : 1 / random.nextGaussian();
      numbers[row] = random.nextInt(20) == 0 ? Float.NaN : (float) (offset + scale * number);
    }
    return numbers;
  }

  @Test
  void shouldBinIntoFewLargeBinsThatKeepTheOrder() {
    for (long seed = 0; seed < 200; seed++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      float[] numbers = numbers(random);
      Arrays.sort(numbers);
      int minCount = random.nextInt(1, 12);
      long present = FeatureHistogram.of(numbers).rows();

      float[] binned = FeatureHistogram.binned(numbers, minCount);

      FeatureHistogram bins = FeatureHistogram.of(binned);
      assertThat(bins.rows()).as("seed " + seed).isEqualTo(present < minCount ? 0 : present);
      assertThat(Arrays.stream(bins.counts()))
          .as("seed " + seed)
          .hasSizeLessThanOrEqualTo(FeatureHistogram.MAX_BINS)
          .allMatch(count -> count >= minCount);
      assertThat(binned).as("seed " + seed).isSorted();
    }
  }

  @Test
  void shouldKeepAFrequentValueAndRoundTheMedianOfOthers() {
    float[] numbers = {0.3f, 0.3f, 0.3f, 0.4f, 0.3f, 1000, 1900, 50_000};

    assertThat(FeatureHistogram.binned(numbers, 4))
        .containsExactly(0.3f, 0.3f, 0.3f, 1024, 0.3f, 1024, 1024, 1024);
    assertThat(FeatureHistogram.binned(new float[] {7, 7, 7, 8, 100, 100, 100}, 3))
        .containsExactly(7, 7, 7, 7, 100, 100, 100);
  }

  @Test
  void shouldGiveTheQuantilesOfThePooledRowsAfterAMerge() {
    FeatureHistogram merged =
        FeatureHistogram.of(new float[] {1, 5, 5})
            .plus(FeatureHistogram.of(new float[] {9, 5, 2, Float.NaN}));

    assertThat(merged.quantiles(6)).containsExactly(1, 2, 5, 5, 5, 9);
    assertThat(merged.quantiles(2)).containsExactly(1, 9);
  }

  @Test
  void shouldRefuseValuesOutOfOrder() {
    assertThatThrownBy(() -> new FeatureHistogram(new float[] {2, 1}, new int[] {1, 1}))
        .hasMessageContaining("ascending");
  }
}
