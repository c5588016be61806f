package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import java.util.Arrays;
import java.util.List;

/**
 * Sums the gradients of single rows, each clipped to a Euclidean norm, for a built-in dense model.
 *
 * <p>A row's gradient in a dense layer is the outer product of its input (a, 1) and its deltas δ,
 * so its norm is ‖δ‖·‖(a, 1)‖ and needs no gradient per row (Goodfellow, "Efficient per-example
 * gradient computations", arXiv 1510.01799). The sum is kept in double precision, so that rounding
 * does not add to the influence of a row. A row whose gradient is not finite adds nothing: a NaN in
 * the sum would reveal that the row was drawn. Used by one thread.
 */
public final class ClippedGradientSum {
  private final Network network;
  private final List<Layer> layers;
  private final Batch batch;
  private final double[] sum;
  private final float[] features;
  private final double[] scaledDeltas;
  private ParameterVector theta;
  private double clipNorm;

  /**
   * @param sharedBatch scratch memory, no larger than the model accepts; any number of rows is
   *     processed in batches of its capacity
   * @throws IllegalArgumentException if the model is not linear, logistic, softmax or an MLP
   */
  public ClippedGradientSum(Model model, Batch sharedBatch) {
    if (!(model instanceof Network dense) || !dense.isAllDense()) {
      throw new IllegalArgumentException(
          "DP-SGD needs a built-in dense model: linear, logistic, softmax or mlp");
    }
    network = dense;
    layers = dense.layers();
    batch = sharedBatch;
    sum = new double[model.parameters()];
    features = new float[sharedBatch.width()];
    scaledDeltas = new double[layers.stream().mapToInt(Layer::outputs).max().orElseThrow()];
  }

  /** Starts an empty sum of gradients at θ, which must not change until {@link #end}. */
  public void begin(ParameterVector at, double norm) {
    theta = at;
    clipNorm = norm;
    Arrays.fill(sum, 0);
    batch.clear();
  }

  /** Adds one sample of {@code data}. */
  public void add(DataSet data, int row) {
    batch.addRange(data, row, 1);
    if (batch.rows() == batch.capacity()) {
      addBatch();
    }
  }

  /** Returns the sum, which has the length of θ and is valid until the next {@link #begin}. */
  public double[] end() {
    if (batch.rows() > 0) {
      addBatch();
    }
    return sum;
  }

  private void addBatch() {
    network.backpropagate(theta, batch);
    for (int row = 0; row < batch.rows(); row++) {
      batch.features().copyTo(row * features.length, features, 0, features.length);
      // The deltas are those of the batch's mean loss.
      double norm = batch.rows() * Math.sqrt(squaredNorm(row));
      if (Double.isFinite(norm)) {
        addRow(row, batch.rows() * Math.min(1, clipNorm / norm));
      }
    }
    batch.clear();
  }

  private double squaredNorm(int row) {
    double total = 0;
    for (int i = 0; i < layers.size(); i++) {
      Layer layer = layers.get(i);
      total +=
          squares(network.deltas(i), row * layer.outputs(), layer.outputs())
              * (1 + squares(inputs(i), firstInput(i, row), layer.inputs()));
    }
    return total;
  }

  private void addRow(int row, double scale) {
    for (int i = 0; i < layers.size(); i++) {
      Layer layer = layers.get(i);
      int outputs = layer.outputs();
      float[] deltas = network.deltas(i);
      for (int output = 0; output < outputs; output++) {
        scaledDeltas[output] = scale * deltas[row * outputs + output];
      }
      float[] inputs = inputs(i);
      int first = firstInput(i, row);
      for (int input = 0; input < layer.inputs(); input++) {
        addDeltas(inputs[first + input], layer.weights() + input * outputs, outputs);
      }
      addDeltas(1, layer.biases(), outputs);
    }
  }

  private void addDeltas(double factor, int offset, int count) {
    for (int i = 0; i < count; i++) {
      sum[offset + i] += factor * scaledDeltas[i];
    }
  }

  private float[] inputs(int layer) {
    return layer == 0 ? features : network.activations(layer - 1);
  }

  private int firstInput(int layer, int row) {
    return layer == 0 ? 0 : row * layers.get(layer).inputs();
  }

  private static double squares(float[] values, int from, int count) {
    double total = 0;
    for (int i = from; i < from + count; i++) {
      total += (double) values[i] * values[i];
    }
    return total;
  }
}
