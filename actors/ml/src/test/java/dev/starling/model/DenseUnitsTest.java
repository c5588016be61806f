package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.FloatWindow;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DenseUnitsTest {
  private static final long SEED = 91;
  private static final int MAX_ROWS = 70;

  @ParameterizedTest
  @CsvSource({
    "RELU,1,1",
    "RELU,100,67",
    "TANH,3000,5",
    "ALGEBRAIC_SILU,128,64",
    "ALGEBRAIC_SILU,700,70"
  })
  void shouldGiveInBlocksTheBitsOfOnePassOverTheBatch(Activation activation, int width, int rows) {
    RandomStream random = RandomStream.named(SEED, "values", 0);
    int count = rows * width;
    DenseUnits units = new DenseUnits(width, activation, 0.1, MAX_ROWS);
    Dropout dropout = new Dropout(0.1, count);
    units.drawDropout(RandomStream.named(SEED, "noise", 0));
    dropout.draw(RandomStream.named(SEED, "noise", 0));
    try (ParameterVector biases = gaussian(width, random);
        ParameterVector products = gaussian(count, random);
        ParameterVector derivatives = gaussian(count, random);
        ParameterVector whole = ParameterVector.allocate(count)) {
      FloatWindow window = new FloatWindow().wrap(whole, 0, count);
      float[] repeatedBiases = new float[count];
      float[] memo = new float[count];
      float[] slopes = new float[count];
      float[] sums = new float[width];
      for (int i = 0; i < count; i++) {
        repeatedBiases[i] = biases.get(i % width);
      }
      whole.copyFrom(products);
      activation.apply(window, repeatedBiases, memo);
      dropout.apply(window, 0);
      float[] values = whole.toArray();
      activation.derivative(window, memo, slopes);
      whole.copyFrom(derivatives);
      dropout.apply(window, 0);
      window.multiplyBy(slopes);
      float[] deltas = whole.toArray();
      for (int i = 0; i < count; i++) {
        sums[i % width] = i < width ? deltas[i] : sums[i % width] + deltas[i];
      }

      units.forward(biases, 0, products, rows);
      units.backward(derivatives, products, rows, derivatives);

      assertThat(products.toArray()).as("seed %d", SEED).isEqualTo(values);
      assertThat(derivatives.toArray()).as("seed %d", SEED).isEqualTo(deltas);
      assertThat(units.biasGradient()).as("seed %d", SEED).isEqualTo(sums);
    }
  }

  private static ParameterVector gaussian(int length, RandomStream random) {
    ParameterVector vector = ParameterVector.allocate(length);
    for (int i = 0; i < length; i++) {
      vector.set(i, (float) random.nextGaussian());
    }
    return vector;
  }
}
