package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.random.RandomStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SliceQuantizerTest {
  private static final int LENGTH = 400;

  private final SliceQuantizer quantizer = new SliceQuantizer();

  @ParameterizedTest
  @ValueSource(ints = {8, 16, 32})
  void shouldDecodeToWithinOneGridStepAndLeaveEqualModelsEqual(int bits) {
    for (int seed = 0; seed < 50; seed++) {
      RandomStream random = RandomStream.named(seed, "slices", bits);
      int offset = random.nextInt(LENGTH);
      int count = 1 + random.nextInt(LENGTH - offset);
      // With every other seed the two models are equal.
      float distance = seed % 2 * 0.05f;
      try (ParameterVector sent = ParameterVector.allocate(LENGTH);
          ParameterVector own = ParameterVector.allocate(LENGTH)) {
        for (int i = 0; i < LENGTH; i++) {
          sent.set(i, (float) (2 * random.nextDouble() - 1));
          own.set(i, sent.get(i) + distance * (float) (2 * random.nextDouble() - 1));
        }

        float[] decoded = roundTrip(sent, own, offset, count, bits);

        float step = bits == 32 ? 0 : 1f / ((1 << (bits - 1)) - 2);
        float rounding = 3e-7f;
        for (int i = 0; i < count; i++) {
          float theirs = sent.get(offset + i);

          assertThat(decoded[i])
              .as("seed %d, value %d", seed, i)
              .isCloseTo(theirs, within((distance == 0 ? 0 : step) + rounding));
        }
      }
    }
  }

  @Test
  void shouldRoundADifferenceToTheNearestCodeWithoutOvershoot() {
    for (int count = 1; count <= LENGTH; count++) {
      RandomStream random = RandomStream.named(count, "differences", 0);
      int offset = random.nextInt(LENGTH - count + 1);
      float largest = Math.scalb(1f, -random.nextInt(40));
      try (ParameterVector sent = ParameterVector.allocate(LENGTH)) {
        for (int i = 0; i < LENGTH; i++) {
          sent.set(i, (random.nextInt(3) - 1) * largest * (float) random.nextDouble());
        }

        float[] decoded = roundTrip(sent, null, offset, count, SliceQuantizer.DIFFERENCE_BITS);

        for (int i = 0; i < count; i++) {
          float exact = sent.get(offset + i);
          // The codes run from −7 to 7, so half a grid step is at most 1/14 of the largest value.
          float error = Math.min(Math.abs(exact), largest / 14) * (1 + 1e-5f);

          assertThat(decoded[i]).as("seed %d, value %d", count, i).isCloseTo(exact, within(error));
        }
      }
    }
  }

  @Test
  void shouldAcceptFourBitsOnlyForADifference() {
    try (ParameterVector words = ParameterVector.allocate(3)) {
      words.copyBitsFrom(new int[] {8 << 8 | 4, 0, 0});
      ParameterView encoded = new ParameterView().wrap(words, 0, 3);

      assertThat(SliceQuantizer.count(encoded, true)).isEqualTo(8);
      assertThat(SliceQuantizer.count(encoded)).isEqualTo(-1);
    }
  }

  @Test
  void shouldDecodeZerosWhateverTheReceiverHolds() {
    try (ParameterVector zeros = ParameterVector.allocate(LENGTH);
        ParameterVector own = ParameterVector.allocate(LENGTH)) {
      own.fill(1000);

      assertThat(roundTrip(zeros, own, 0, LENGTH, 8)).containsOnly(new float[] {0}, within(1e-30f));
      assertThat(roundTrip(zeros, null, 0, LENGTH, 8))
          .containsOnly(new float[] {0}, within(1e-30f));
    }
  }

  @Test
  void shouldKeepADifferenceFarBelowTheGridStepInTheMean() {
    RandomStream random = RandomStream.named(1, "largest", 0);
    int pushes = 20_000;
    double sum = 0;
    try (ParameterVector sent = ParameterVector.allocate(2);
        ParameterVector own = ParameterVector.allocate(2)) {
      sent.set(1, 0.001f);
      for (int push = 0; push < pushes; push++) {
        sent.set(0, (float) (1 + 0.001 * random.nextDouble()));
        sum += roundTrip(sent, own, 0, 2, 8)[1];
      }
    }

    // The grid step is 1/126, so the standard error is 0.00002.
    assertThat(sum / pushes).isCloseTo(0.001, within(0.0001));
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8, 16, 32})
  void shouldFillAFrameAsFarAsItGoes(int bits) {
    for (int words = 3; words < 400; words++) {
      int count = SliceQuantizer.capacity(words, bits);

      assertThat(SliceQuantizer.words(count, bits)).isLessThanOrEqualTo(words);
      assertThat(SliceQuantizer.words(count + 1, bits)).isGreaterThan(words);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -1, 8, 4 << 8 | 7, 5 << 8 | 8, 400 << 8 | 32})
  void shouldRecognizeAHeaderThatDoesNotFitItsPayload(int header) {
    try (ParameterVector words = ParameterVector.allocate(3)) {
      words.copyBitsFrom(new int[] {header, 0, 0});

      assertThat(SliceQuantizer.count(new ParameterView().wrap(words, 0, 3))).isEqualTo(-1);
    }
  }

  private float[] roundTrip(
      ParameterVector sent, ParameterVector own, int offset, int count, int bits) {
    try (ParameterVector words = ParameterVector.allocate(SliceQuantizer.words(count, bits));
        ParameterVector decoded = ParameterVector.allocate(count)) {
      ParameterView encoded = new ParameterView().wrap(words, 0, words.length());
      quantizer.encode(sent, offset, count, bits, encoded);
      quantizer.decode(encoded, own, offset, decoded);
      return decoded.toArray();
    }
  }
}
