package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.model.Layer;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.ops.bench.comparison.LoopContender;
import dev.starling.params.Kernels;
import dev.starling.params.MatrixView;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * Upper bound for a step: only the matrix multiplications and, under plain SGD, the parameter
 * update. There is no batch gathering, activation function or loss.
 */
final class BareProducts extends LoopContender {
  private static final int STEPS_PER_CALL = 20;
  private static final float STEP_SIZE = 1e-9f;

  private final int rows;
  private final boolean updates;
  private final List<Layer> layers;
  private final ParameterVector theta;
  private final ParameterVector gradient;

  /**
   * The input of each layer, and last the output. The backward pass overwrites them with
   * derivatives.
   */
  private final ParameterVector[] values;

  /** The derivatives of the batch, which only a model with embeddings computes. */
  private final ParameterVector byInput;

  private final MatrixView input = new MatrixView();
  private final MatrixView weights = new MatrixView();
  private final MatrixView output = new MatrixView();

  BareProducts(DataSet data, StepCase step) {
    super("GEMM alone");
    rows = step.batch();
    updates = !step.isAdamW();
    try (Model model = step.createModel(data)) {
      layers = Models.layers(model);
      theta = own(ParameterVector.allocate(model.parameters()));
    }
    gradient = own(ParameterVector.allocate(theta.length()));
    values = new ParameterVector[layers.size() + 1];
    values[0] = own(ParameterVector.allocate(rows * layers.get(0).inputs()));
    byInput = own(ParameterVector.allocate(values[0].length()));
    for (int i = 0; i < layers.size(); i++) {
      values[i + 1] = own(ParameterVector.allocate(rows * layers.get(i).outputs()));
    }
    values[0].fill(1f / data.features());
    theta.fill(1f / data.features());
  }

  @Override
  protected double runBatch() {
    for (int i = 0; i < STEPS_PER_CALL; i++) {
      for (int layer = 0; layer < layers.size(); layer++) {
        wrap(layer, values[layer], theta);
        Kernels.multiply(input, weights, output);
      }
      for (int layer = layers.size() - 1; layer >= 0; layer--) {
        backward(layer);
      }
      if (updates) {
        Kernels.axpy(-STEP_SIZE, gradient, theta);
      }
    }
    return (double) STEPS_PER_CALL * rows;
  }

  private void backward(int layer) {
    wrap(layer, values[layer], gradient);
    Kernels.multiplyTransposedLeft(input, output, weights);
    boolean followsParameters = layers.get(layer).weights() > 0;
    if (followsParameters) {
      wrap(layer, layer == 0 ? byInput : values[layer], theta);
      Kernels.multiplyTransposedRight(output, weights, input);
    }
  }

  private void wrap(int index, ParameterVector inputs, ParameterVector parameters) {
    Layer layer = layers.get(index);
    input.wrap(inputs, 0, rows, layer.inputs());
    weights.wrap(parameters, layer.weights(), layer.inputs(), layer.outputs());
    output.wrap(values[index + 1], 0, rows, layer.outputs());
  }
}
