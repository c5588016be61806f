package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldOutTest {

  @ParameterizedTest
  @CsvSource({"3, 1, 1, 1", "10, 7, 1, 2", "100, 70, 10, 20", "1797, 1258, 180, 359"})
  void shouldPutEverySampleInExactlyOnePart(int size, int train, int validation, int test) {
    byte[] parts = HoldOut.parts("numbers", size, 7, true, true);
    int[] sizes = new int[3];
    for (byte part : parts) {
      sizes[part]++;
    }

    assertThat(sizes).containsExactly(train, validation, test);
  }

  @Test
  void shouldRefuseTooFewSamples() {
    assertThatThrownBy(() -> HoldOut.parts("numbers", 2, 7, true, true))
        .hasMessage("numbers has 2 samples; at least 3 are needed to train, validate and test");
    assertThatThrownBy(() -> HoldOut.trainAndValidationParts("d", 1, 7))
        .hasMessage("d has 1 training sample; at least 2 are needed to train and validate");
  }
}
