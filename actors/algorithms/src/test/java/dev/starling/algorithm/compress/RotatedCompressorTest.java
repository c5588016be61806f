package dev.starling.algorithm.compress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.random.RandomStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotatedCompressorTest {
  /** e/(1 − e) of the error e of even levels for a normal law; π/2 − 1 for one bit. */
  @ParameterizedTest
  @CsvSource({"1, 0.571", "2, 0.135", "3, 0.0389", "4, 0.0117"})
  void shouldErrAsWithNormalValuesAndNotFallShort(int bits, double error) {
    RandomStream random = RandomStream.named(1, "heavy tails", 0);
    float[] values = new float[50_001];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) (random.nextGaussian() * random.nextGaussian());
    }
    float[] told = through(bits, values);
    double squares = 0;
    double along = 0;
    double errors = 0;
    for (int i = 0; i < values.length; i++) {
      squares += values[i] * values[i];
      along += values[i] * told[i];
      errors += (values[i] - told[i]) * (values[i] - told[i]);
    }
    assertThat(along).isCloseTo(squares, withinPercentage(0.01));
    assertThat(errors / squares).isCloseTo(error, withinPercentage(8));
  }

  @Test
  void shouldLeaveZerosAsTheyAre() {
    assertThat(through(1, new float[3])).containsOnly(0);
  }

  private static float[] through(int bits, float[] values) {
    Compressor compressor = new RotatedCompressor(bits);
    int[] words = new int[2 + compressor.words(values.length)];
    float[] told = new float[values.length];
    compressor.pack(values, 5, words, 2);
    compressor.unpack(words, 2, 5, told);
    return told;
  }
}
