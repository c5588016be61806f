package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.TensorSpans.Kind;
import dev.starling.random.RandomStream;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SliceEncoderTest {
  private static final int LENGTH = 2048;
  private static final TensorSpans ONE_TENSOR = TensorSpans.of(Map.of(0, Kind.WEIGHTS));

  private final SliceEncoder encoder = new SliceEncoder();
  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final ParameterVector sent = ParameterVector.allocate(LENGTH);
  private final ParameterVector own = ParameterVector.allocate(LENGTH);
  private final ParameterVector decoded = ParameterVector.allocate(LENGTH);
  private final ParameterVector words = ParameterVector.allocate(SliceEncoder.maxWords(LENGTH));
  private final ParameterView encoded = new ParameterView();

  @AfterEach
  void free() {
    sent.close();
    own.close();
    decoded.close();
    words.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8, 16, 32})
  void shouldRoundEachTensorOnItsOwnScaleAndKeepStatisticsExactInFramesOfAnySize(int bits) {
    for (int seed = 0; seed < 200; seed++) {
      RandomStream random = RandomStream.named(seed, "tensors", bits);
      Map<Integer, Kind> byStart = new HashMap<>();
      float[] errors = new float[LENGTH];
      // The spacing of the grid; the receiver's own error can double half of it.
      double step = bits == 32 ? 0 : bits == 4 ? 1.0 / 14 : 1.0 / SliceQuantizer.maxCode(bits);
      for (int i = 0; i < LENGTH; ) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        byStart.put(i, kind);
        float scale = magnitude(random);
        boolean isRounded = kind == Kind.WEIGHTS || kind == Kind.UNTRAINED;
        for (int end = Math.min(LENGTH, i + (1 << random.nextInt(10))); i < end; i++) {
          sent.set(i, isRounded ? scale * signed(random) : magnitude(random));
          own.set(i, sent.get(i) + scale * signed(random) / 10);
          errors[i] = isRounded ? (float) (1.01 * step * scale) : 0;
        }
      }

      float[] received =
          transfer(TensorSpans.of(byStart), bits, 3 + (1 << random.nextInt(12)), seed % 2 == 0);

      for (int i = 0; i < LENGTH; i++) {
        if (!(Math.abs(received[i] - sent.get(i)) <= errors[i])) {
          assertThat(received[i]).as("seed %d, value %d", seed, i).isEqualTo(sent.get(i));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8, 16})
  void shouldKeepATensorExactWhoseValuesSpanTwelveDecades(int bits) {
    for (int seed = 0; seed < 50; seed++) {
      RandomStream random = RandomStream.named(seed, "decades", bits);
      for (int i = 0; i < LENGTH; i++) {
        sent.set(i, Math.copySign(magnitude(random), signed(random)));
      }

      assertThat(transfer(ONE_TENSOR, bits, words.length(), false))
          .as("seed %d", seed)
          .isEqualTo(sent.toArray());
    }
  }

  @Test
  void shouldSpendFurtherBitsOnlyOnTheBlockOfAnOutlier() {
    RandomStream random = RandomStream.named(1, "outlier", 0);
    for (int i = 0; i < LENGTH; i++) {
      sent.set(i, i % 3 == 0 ? 0 : signed(random) + signed(random) + signed(random));
    }
    encoder.plan(sent, ONE_TENSOR, 0, LENGTH, 8, words.length());

    assertThat(encoder.words()).isEqualTo(SliceQuantizer.words(LENGTH, 8));

    sent.set(300, 300);
    float[] received = transfer(ONE_TENSOR, 8, words.length(), false);

    // Three further heads, and one more byte for each of 128 values.
    assertThat(encoder.words()).isEqualTo(SliceQuantizer.words(LENGTH, 8) + 3 + 32);
    assertThat(Math.abs(received[301] - sent.get(301))).isLessThan(0.01f);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8, 16, 32})
  void shouldEncodeAModelOfUnknownTensorsAsTheQuantizerDoes(int bits) {
    RandomStream random = RandomStream.named(1, "unknown", bits);
    for (int i = 0; i < LENGTH; i++) {
      sent.set(i, magnitude(random));
    }
    int count = encoder.plan(sent, TensorSpans.UNKNOWN, 5, LENGTH - 5, bits, 100);
    encoder.encode(sent, 5, encoded.wrap(own, 0, encoder.words()));
    quantizer.encode(sent, 5, count, bits, encoded.wrap(decoded, 0, encoder.words()));

    assertThat(count).isEqualTo(SliceQuantizer.capacity(100, bits));
    assertThat(own.slice(0, 100).toArray()).isEqualTo(decoded.slice(0, 100).toArray());
  }

  @Test
  void shouldRefusePartsThatDoNotAddUp() {
    int one = 1 << 8 | 32;

    assertThat(countOf(2 << 8, one, 0, one, 0)).isEqualTo(2);
    assertThat(countOf(3 << 8, one, 0, one, 0)).as("too few values").isEqualTo(-1);
    assertThat(countOf(2 << 8, one, 0, one)).as("cut off").isEqualTo(-1);
    assertThat(countOf(1 << 8, 1 << 8, one, 0)).as("nested").isEqualTo(-1);
    assertThat(countOf(1 << 8, 32, one, 0)).as("an empty part").isEqualTo(-1);
    assertThat(countOf(1 << 8, 1 << 8 | 4, 0, 0)).as("a difference").isEqualTo(-1);
    assertThat(countOf(1 << 8)).as("no part").isEqualTo(-1);
    assertThat(countOf(one, 0, one, 0)).as("parts without their head").isEqualTo(-1);
  }

  private int countOf(int... content) {
    try (ParameterVector vector = ParameterVector.allocate(content.length)) {
      vector.copyBitsFrom(content);
      return SliceQuantizer.count(encoded.wrap(vector, 0, content.length));
    }
  }

  /** Returns what arrives of {@link #sent} in frames of up to {@code maxWords}. */
  private float[] transfer(TensorSpans tensors, int bits, int maxWords, boolean hasOwnModel) {
    float[] received = new float[LENGTH];
    ParameterVector similar = hasOwnModel && bits != SliceQuantizer.DIFFERENCE_BITS ? own : null;
    for (int offset = 0; offset < LENGTH; ) {
      int count = encoder.plan(sent, tensors, offset, LENGTH - offset, bits, maxWords);
      encoder.encode(sent, offset, encoded.wrap(words, 0, encoder.words()));

      assertThat(encoded.length()).isLessThanOrEqualTo(maxWords);
      assertThat(quantizer.decode(encoded, similar, offset, decoded)).isEqualTo(count);
      decoded.copyTo(0, received, offset, count);
      offset += count;
    }
    return received;
  }

  /** Draws from 10⁻⁶ to 10⁶, uniformly in the logarithm. */
  private static float magnitude(RandomStream random) {
    return (float) StrictMath.pow(10, 6 * signed(random));
  }

  private static float signed(RandomStream random) {
    return (float) (2 * random.nextDouble() - 1);
  }
}
