package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.random.RandomStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recordings are replayed bit for bit, whichever of the two made them. */
class ShortVectorsTest {
  @Test
  void shouldMixToTheBitsOfBlas() {
    for (int length = 1; length <= ShortVectors.LONGEST + 1; length++) {
      try (ParameterVector received = drawn("x", length);
          ParameterVector mixed = drawn("y", length);
          ParameterVector byBlas = drawn("y", length)) {
        Kernels.mix(mixed, 0, new ParameterView().wrap(received, 0, length), 0.5f);
        Kernels.scale(0.5f, byBlas);
        Kernels.axpy(0.5f, received, byBlas);
        assertThat(mixed.toArray()).as("length and seed %d", length).isEqualTo(byBlas.toArray());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(floats = {-0.3f, 0, 1e-7f, 17.1f})
  void shouldMultiplyOneSampleToTheBitsOfBlas(float factor) {
    for (int length = 1; length <= ShortVectors.LONGEST + 1; length++) {
      try (ParameterVector sample = drawn("x", length);
          ParameterVector delta = ParameterVector.allocate(1);
          ParameterVector product = drawn("y", length);
          ParameterVector byBlas = ParameterVector.allocate(length)) {
        delta.set(0, factor);
        Kernels.multiplyTransposedLeft(
            new MatrixView().wrap(sample, 0, 1, length),
            new MatrixView().wrap(delta, 0, 1, 1),
            new MatrixView().wrap(product, 0, length, 1));
        Kernels.axpy(factor, sample, byBlas);
        assertThat(product.toArray()).as("length and seed %d", length).isEqualTo(byBlas.toArray());
      }
    }
  }

  private static ParameterVector drawn(String name, int length) {
    RandomStream random = RandomStream.named(length, name, 0);
    ParameterVector vector = ParameterVector.allocate(length);
    for (int i = 0; i < length; i++) {
      vector.set(i, random.nextInt(8) == 0 ? 0 : (float) random.nextGaussian());
    }
    return vector;
  }
}
