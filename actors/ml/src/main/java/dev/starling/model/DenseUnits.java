package dev.starling.model;

import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * The element-wise part of a {@link Dense} layer: bias, activation and dropout. Java 17 vectorizes
 * a loop only over heap arrays that share one index, so the off-heap matrices pass through such
 * arrays. A hidden layer does so in blocks of rows that stay in the L1 cache. An output layer is
 * one block, on which the loss works. Used by one thread at a time.
 */
final class DenseUnits {
  private static final int BLOCK_VALUES = 2048;

  private final int width;
  private final Activation activation;
  private final Dropout dropout;
  private final float[] values;

  /** Holds the biases, repeated for each row, during the forward pass. */
  private final float[] deltas;

  /** The activation's memo of each block. */
  private final float[][] memos;

  private final float[] biasGradient;

  DenseUnits(int width, Activation activation, double dropout, int maxRows) {
    this.width = width;
    this.activation = activation;
    int blockRows =
        activation == Activation.LINEAR
            ? maxRows
            : Math.min(maxRows, Math.max(1, BLOCK_VALUES / width));
    values = new float[blockRows * width];
    deltas = new float[values.length];
    memos = new float[(maxRows - 1) / blockRows + 1][activation.needsMemo() ? values.length : 0];
    biasGradient = new float[width];
    this.dropout = new Dropout(dropout, values.length);
  }

  /** Returns an output layer's values, rows × width. */
  float[] values() {
    return values;
  }

  /** Returns an output layer's deltas, rows × width. */
  float[] deltas() {
    return deltas;
  }

  /** Returns the sum of the rows' deltas, after {@link #backward} or {@link #takeDeltas}. */
  float[] biasGradient() {
    return biasGradient;
  }

  void drawDropout(RandomStream noise) {
    dropout.draw(noise);
  }

  /**
   * Replaces the products by the activations. An output layer leaves its result in {@link
   * #values()} instead.
   */
  void forward(ParameterVector theta, int firstBias, ParameterVector products, int rows) {
    int total = rows * width;
    repeatBiases(theta, firstBias, Math.min(total, values.length));
    for (int block = 0, from = 0; from < total; block++, from += values.length) {
      int count = Math.min(values.length, total - from);
      products.copyTo(from, values, 0, count);
      addBiases(count);
      if (activation != Activation.LINEAR) {
        activation.apply(values, memos[block], count);
        dropout.apply(values, from, count);
        products.copyFrom(from, values, 0, count);
      }
    }
  }

  /**
   * Converts the loss gradient with respect to a hidden layer's activations into its deltas.
   *
   * @param target receives the deltas; may be {@code derivatives}
   */
  void backward(
      ParameterVector derivatives, ParameterVector activated, int rows, ParameterVector target) {
    int total = rows * width;
    for (int block = 0, from = 0; from < total; block++, from += values.length) {
      int count = Math.min(values.length, total - from);
      derivatives.copyTo(from, deltas, 0, count);
      dropout.apply(deltas, from, count);
      if (!activation.needsMemo()) {
        activated.copyTo(from, values, 0, count);
      }
      activation.multiplyByDerivative(deltas, values, memos[block], count);
      takeDeltas(from, count, target);
    }
  }

  /**
   * Copies the block's deltas to {@code target} at {@code from}, and adds them to the bias
   * gradient, which starts anew at 0.
   */
  void takeDeltas(int from, int count, ParameterVector target) {
    target.copyFrom(from, deltas, 0, count);
    if (from == 0) {
      // Only −0 leaves the bits of every summand unchanged.
      Arrays.fill(biasGradient, -0f);
    }
    sumDeltas(count);
  }

  private void repeatBiases(ParameterVector theta, int firstBias, int count) {
    theta.copyTo(firstBias, deltas, 0, width);
    for (int done = width; done < count; done += Math.min(done, count - done)) {
      System.arraycopy(deltas, 0, deltas, done, Math.min(done, count - done));
    }
  }

  private void addBiases(int count) {
    for (int i = 0; i < count; i++) {
      values[i] += deltas[i];
    }
  }

  /** Adds the rows in their order, on which stored runs depend; four at a time, to save stores. */
  private void sumDeltas(int count) {
    float[] sums = biasGradient;
    int a = 0;
    for (; a + 4L * width <= count; a += 4 * width) {
      int b = a + width;
      int c = b + width;
      int d = c + width;
      for (int i = 0; i < width; i++) {
        sums[i] = sums[i] + deltas[a + i] + deltas[b + i] + deltas[c + i] + deltas[d + i];
      }
    }
    for (; a < count; a += width) {
      for (int i = 0; i < width; i++) {
        sums[i] += deltas[a + i];
      }
    }
  }
}
