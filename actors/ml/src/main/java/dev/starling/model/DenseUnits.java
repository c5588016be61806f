package dev.starling.model;

import dev.starling.params.FloatWindow;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * The element-wise part of a {@link Dense} layer: bias, activation and dropout. A hidden layer
 * works in place, in blocks of rows that stay in the L1 cache. An output layer is one block on the
 * heap, where the loss works. Used by one thread at a time.
 */
final class DenseUnits {
  private static final int BLOCK_VALUES = 2048;

  private final int width;
  private final Activation activation;
  private final Dropout dropout;
  private final FloatWindow window = new FloatWindow();

  /** In a hidden layer, holds the slopes of the activation. */
  private final float[] values;

  /** Holds the biases, repeated for each row, during the forward pass, and deltas afterwards. */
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
   * Replaces the products by the activations. An output layer also copies them to {@link
   * #values()}.
   */
  void forward(ParameterVector theta, int firstBias, ParameterVector products, int rows) {
    int total = rows * width;
    repeatBiases(theta, firstBias, Math.min(total, values.length));
    for (int block = 0, from = 0; from < total; block++, from += values.length) {
      int count = Math.min(values.length, total - from);
      activation.apply(window.wrap(products, from, count), deltas, memos[block]);
      dropout.apply(window, from);
      if (activation == Activation.LINEAR) {
        products.copyTo(from, values, 0, count);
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
    clearBiasGradient();
    for (int block = 0, from = 0; from < total; block++, from += values.length) {
      int count = Math.min(values.length, total - from);
      if (derivatives != target) {
        derivatives.copyTo(from, deltas, 0, count);
        target.copyFrom(from, deltas, 0, count);
      }
      activation.derivative(window.wrap(activated, from, count), memos[block], values);
      dropout.apply(window.wrap(target, from, count), from);
      window.multiplyBy(values);
      window.addRowsTo(biasGradient);
    }
  }

  /** Copies an output layer's deltas to {@code target}, and computes the bias gradient. */
  void takeDeltas(int rows, ParameterVector target) {
    target.copyFrom(0, deltas, 0, rows * width);
    clearBiasGradient();
    window.wrap(target, 0, rows * width).addRowsTo(biasGradient);
  }

  private void clearBiasGradient() {
    // Only −0 leaves the bits of every summand unchanged.
    Arrays.fill(biasGradient, -0f);
  }

  private void repeatBiases(ParameterVector theta, int firstBias, int count) {
    theta.copyTo(firstBias, deltas, 0, width);
    for (int done = width; done < count; done += Math.min(done, count - done)) {
      System.arraycopy(deltas, 0, deltas, done, Math.min(done, count - done));
    }
  }
}
