package dev.starling.model;

import dev.starling.data.SparseRows;
import dev.starling.params.ParameterVector;
import java.util.Arrays;

/**
 * The two matrix products of a first layer whose input X is a sparse batch. Each takes time in
 * proportion to the non-zeros of X times the layer's outputs, and allocates nothing. Used by one
 * thread at a time.
 */
final class SparseProducts {
  private final int firstWeight;
  private final int outputs;

  /** One row of W or of its gradient, on the heap. */
  private final float[] weights;

  /** One row of the result or of the deltas; loops vectorize only if both arrays start at 0. */
  private final float[] ofSample;

  /**
   * @param firstWeight offset in θ of W, which is inputs × outputs and row-major
   */
  SparseProducts(int firstWeight, int outputs) {
    this.firstWeight = firstWeight;
    this.outputs = outputs;
    weights = new float[outputs];
    ofSample = new float[outputs];
  }

  /** Writes X·W to {@code products}, rows × outputs. */
  void multiply(Batch batch, ParameterVector theta, float[] products) {
    SparseRows x = batch.sparseSource();
    for (int row = 0; row < batch.rows(); row++) {
      int from = x.start(batch.sourceRow(row));
      int to = x.start(batch.sourceRow(row) + 1);
      if (outputs == 1) {
        products[row] = dot(x, from, to, theta);
        continue;
      }
      Arrays.fill(ofSample, 0);
      for (int entry = from; entry < to; entry++) {
        theta.copyTo(firstWeight + x.column(entry) * outputs, weights, 0, outputs);
        axpy(x.value(entry), weights, ofSample);
      }
      System.arraycopy(ofSample, 0, products, row * outputs, outputs);
    }
  }

  /** Adds Xᵀ·{@code deltas} to the slice of {@code gradient} that belongs to W. */
  void addTransposed(Batch batch, float[] deltas, ParameterVector gradient) {
    SparseRows x = batch.sparseSource();
    for (int row = 0; row < batch.rows(); row++) {
      int to = x.start(batch.sourceRow(row) + 1);
      System.arraycopy(deltas, row * outputs, ofSample, 0, outputs);
      for (int entry = x.start(batch.sourceRow(row)); entry < to; entry++) {
        int at = firstWeight + x.column(entry) * outputs;
        if (outputs == 1) {
          gradient.set(at, gradient.get(at) + x.value(entry) * ofSample[0]);
        } else {
          gradient.copyTo(at, weights, 0, outputs);
          axpy(x.value(entry), ofSample, weights);
          gradient.copyFrom(at, weights, 0, outputs);
        }
      }
    }
  }

  private float dot(SparseRows x, int from, int to, ParameterVector theta) {
    float sum = 0;
    for (int entry = from; entry < to; entry++) {
      sum += x.value(entry) * theta.get(firstWeight + x.column(entry));
    }
    return sum;
  }

  private static void axpy(float a, float[] x, float[] y) {
    for (int i = 0; i < y.length; i++) {
      y[i] += a * x[i];
    }
  }
}
