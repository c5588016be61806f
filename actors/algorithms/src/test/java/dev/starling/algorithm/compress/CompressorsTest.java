package dev.starling.algorithm.compress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.random.RandomStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bounds and sizes are those of epfml/ChocoSGD, convex_code/logistic.py, and of the papers. */
class CompressorsTest {
  private static final int VALUES = 1_000;
  private static final float[] NORMAL = normal(VALUES);

  @ParameterizedTest
  @CsvSource({
    "top-k:0.1, 200",
    "random-k:0.1, 100",
    "qsgd:4, 129", // 8 values a word, and a norm for each block of 256
    "sign, 36",
    "half, 504"
  })
  void shouldTakeLessRoom(String name, int words) {
    assertThat(compressor(name).words(VALUES)).isEqualTo(words);
  }

  /** ‖C(x) − x‖² is at most (1 − ω)·‖x‖², here with ω = k/d, 2/π of normal values, and 2⁻⁹. */
  @ParameterizedTest
  @CsvSource({"top-k:0.1, 0.9", "sign, 0.38", "half, 0.00002", "qsgd:8, 0.02"})
  void shouldLeaveOutNoMoreThanItSays(String name, double most) {
    float[] left = NORMAL.clone();
    float[] kept = through(compressor(name), NORMAL, 1);
    for (int i = 0; i < VALUES; i++) {
      left[i] -= kept[i];
    }
    assertThat(square(left) / square(NORMAL)).isLessThan(most);
  }

  @Test
  void shouldTakeTheLargest() {
    float[] values = {1, -7, 3, 0, 3, 2, -1, 0, 0, 5};
    assertThat(through(compressor("top-k:0.3"), values, 0))
        .containsExactly(0, -7, 3, 0, 0, 0, 0, 0, 0, 5);
  }

  @ParameterizedTest
  @CsvSource({"random-k:0.1, 10", "qsgd:4, 3.2857142"}) // d/k, and 1 + √256/7
  void shouldBeRightOnAverage(String name, double factor) {
    float[] values = {1, -2, 0.5f, 0, 3, 0.1f, -0.7f, 1, 1, -1};
    double[] mean = new double[values.length];
    int draws = 100_000;
    for (int draw = 0; draw < draws; draw++) {
      float[] kept = through(compressor(name), values, draw);
      for (int i = 0; i < kept.length; i++) {
        mean[i] += factor * kept[i] / draws;
      }
    }
    for (int i = 0; i < mean.length; i++) {
      assertThat(mean[i]).isCloseTo(values[i], within(0.05));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"top-k", "random-k", "qsgd", "sign", "half"})
  void shouldStandWordsThatMeanNothing(String name) {
    Compressor compressor = compressor(name);
    int[] words = new int[compressor.words(VALUES)];
    RandomStream random = RandomStream.named(5, "words", 0);
    for (int i = 0; i < words.length; i++) {
      words[i] = (int) random.nextLong();
    }
    float[] values = new float[VALUES];
    compressor.unpack(words, 0, words[0], values);
    assertThat(values).hasSize(VALUES);
  }

  @Test
  void shouldSayWhatThereIs() {
    assertThat(Compressors.parse("none")).isEmpty();
    assertThatThrownBy(() -> Compressors.parse("zip")).hasMessageContaining("choose none, top-k");
    assertThatThrownBy(() -> Compressors.parse("top-k:2")).hasMessageContaining("(0, 1]");
    assertThatThrownBy(() -> Compressors.parse("qsgd:1")).hasMessageContaining("2 to 16 bits");
    assertThatThrownBy(() -> Compressors.parse("sign:1")).hasMessageContaining("take no number");
    assertThatThrownBy(() -> Compressors.parse("half:2")).hasMessageContaining("take no number");
  }

  private static Compressor compressor(String name) {
    return Compressors.parse(name).orElseThrow();
  }

  private static float[] through(Compressor compressor, float[] values, int draw) {
    int[] words = new int[compressor.words(values.length)];
    compressor.pack(values, draw, words, 0);
    float[] kept = new float[values.length];
    compressor.unpack(words, 0, draw, kept);
    return kept;
  }

  private static double square(float[] values) {
    double sum = 0;
    for (float value : values) {
      sum += (double) value * value;
    }
    return sum;
  }

  private static float[] normal(int count) {
    RandomStream random = RandomStream.named(3, "normal", 0);
    float[] values = new float[count];
    for (int i = 0; i < count; i++) {
      values[i] = (float) random.nextGaussian();
    }
    return values;
  }
}
