package dev.starling.model;

import dev.starling.params.Kernels;
import dev.starling.params.MatrixView;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;

/**
 * A fully connected layer: A = f(X·W + b) for a batch X with one sample per row.
 *
 * <p>Its parameters are a slice of θ: W (inputs × outputs, row-major), then b. Matrix products run
 * off-heap in BLAS; {@link DenseUnits} does the rest. All buffers are allocated once. Used by one
 * thread at a time.
 */
final class Dense implements AutoCloseable {
  private final int inputs;
  private final int outputs;
  private final int firstWeight;
  private final int firstBias;
  private final Activation activation;

  /** Whether θ holds W as outputs × inputs. */
  private final boolean isTransposed;

  private final ParameterVector products;
  private final ParameterVector deltaProducts;
  private final DenseUnits units;

  /**
   * Heap copies of a hidden layer's matrices, for sparse input and DP-SGD. An output layer's are
   * those of its units.
   */
  private final float[] values;

  private final float[] deltas;
  private final SparseProducts sparse;
  private final MatrixView left = new MatrixView();
  private final MatrixView right = new MatrixView();
  private final MatrixView result = new MatrixView();

  /**
   * @param dropout the probability of dropping an activation in training
   * @param firstParameter offset of this layer's slice in θ
   * @param maxRows maximum batch size
   */
  Dense(
      int inputs,
      int outputs,
      Activation activation,
      double dropout,
      int firstParameter,
      int maxRows) {
    this(inputs, outputs, activation, dropout, firstParameter, maxRows, false);
  }

  private Dense(
      int inputs,
      int outputs,
      Activation activation,
      double dropout,
      int firstParameter,
      int maxRows,
      boolean isTransposed) {
    this.isTransposed = isTransposed;
    this.inputs = inputs;
    this.outputs = outputs;
    this.activation = activation;
    this.firstWeight = firstParameter;
    this.firstBias = firstParameter + inputs * outputs;
    int most = Math.multiplyExact(maxRows, outputs);
    products = ParameterVector.allocate(most);
    deltaProducts = ParameterVector.allocate(most);
    units = new DenseUnits(outputs, activation, dropout, maxRows);
    values = isOutput() ? units.values() : new float[most];
    deltas = isOutput() ? units.deltas() : new float[most];
    sparse = new SparseProducts(firstWeight, outputs);
  }

  /** Returns a ReLU or output layer whose W is outputs × inputs. It cannot be a first layer. */
  static Dense transposed(Layer layer, int maxRows) {
    Activation activation = layer.end() == Layer.End.RELU ? Activation.RELU : Activation.LINEAR;
    return new Dense(
        layer.inputs(), layer.outputs(), activation, 0, layer.weights(), maxRows, true);
  }

  /**
   * Returns the parameter count of a layer of this shape, as a long because a model's total may
   * overflow an int.
   */
  static long parameters(int inputs, int outputs) {
    return (long) inputs * outputs + outputs;
  }

  long parameterCount() {
    return parameters(inputs, outputs);
  }

  int inputs() {
    return inputs;
  }

  int outputs() {
    return outputs;
  }

  /**
   * Returns a layer of the same shape at another offset in θ, with its own buffers and no dropout.
   */
  Dense movedTo(int firstParameter, int maxRows) {
    return new Dense(inputs, outputs, activation, 0, firstParameter, maxRows, isTransposed);
  }

  /** Advances {@code random} past the values that {@link #initialise} would draw. */
  void skip(RandomStream random) {
    for (int i = firstWeight; i < firstBias; i++) {
      random.nextDouble();
    }
  }

  Layer.End end() {
    return activation.end();
  }

  /** Describes this layer's position in θ, with {@code end} as its activation. */
  Layer inTheta(Layer.End end) {
    return new Layer(inputs, outputs, end, firstWeight, firstBias);
  }

  /** Returns the off-heap activations after {@link #forward}, rows × outputs. */
  ParameterVector activated() {
    return products;
  }

  /** Returns the activations as a heap array; those of a hidden layer after {@link #copyValues}. */
  float[] values() {
    return values;
  }

  /**
   * Returns the loss gradient with respect to the pre-activations. For the output layer, the loss
   * function fills this array; for a hidden layer, {@link #copyDeltas} does.
   */
  float[] deltas() {
    return deltas;
  }

  /** Initializes the weights uniformly within the activation's bound, and the biases to 0. */
  void initialise(ParameterVector theta, RandomStream random) {
    double bound = activation.initialBound(inputs, outputs);
    for (int i = firstWeight; i < firstBias; i++) {
      theta.set(i, (float) (bound * (2 * random.nextDouble() - 1)));
    }
    for (int i = 0; i < outputs; i++) {
      theta.set(firstBias + i, 0);
    }
  }

  /** Draws the dropout mask of the next pass; keeps all activations if {@code noise} is null. */
  void drawDropout(RandomStream noise) {
    units.drawDropout(noise);
  }

  /** Fills {@link #activated()}, or {@link #values()} if this is the output layer. */
  void forward(ParameterVector theta, ParameterVector input, int rows) {
    if (rows == 1 && outputs == 1 && isOutput()) {
      // Scalar output: setting up a matrix product would cost as much as the dot product.
      values[0] = Kernels.dot(input, theta, firstWeight, inputs) + theta.get(firstBias);
      return;
    }
    left.wrap(input, 0, rows, inputs);
    result.wrap(products, 0, rows, outputs);
    if (isTransposed) {
      Kernels.multiplyTransposedRight(left, weightsIn(theta, right), result);
    } else {
      Kernels.multiply(left, weightsIn(theta, right), result);
    }
    units.forward(theta, firstBias, products, rows);
  }

  /** Runs the forward pass of a first layer. */
  void forward(ParameterVector theta, Batch batch) {
    if (batch.sparseSource() == null) {
      forward(theta, batch.features(), batch.rows());
      return;
    }
    sparse.multiply(batch, theta, values);
    products.copyFrom(0, values, 0, batch.rows() * outputs);
    units.forward(theta, firstBias, products, batch.rows());
  }

  /** Makes {@link #values()} current. */
  void copyValues(int rows) {
    if (!isOutput()) {
      products.copyTo(0, values, 0, rows * outputs);
    }
  }

  /** Makes {@link #deltas()} current. */
  void copyDeltas(int rows) {
    if (!isOutput()) {
      deltaProducts.copyTo(0, deltas, 0, rows * outputs);
    }
  }

  private boolean isOutput() {
    return activation == Activation.LINEAR;
  }

  /**
   * Writes this layer's slice of the gradient, computed from its deltas and the input of {@link
   * #forward}.
   */
  void gradient(ParameterVector input, int rows, ParameterVector gradient) {
    if (rows == 1 && outputs == 1) {
      copyDeltas(1);
      deltaProducts.set(0, deltas[0]);
      Kernels.multiple(deltas[0], input, gradient, firstWeight, inputs);
      gradient.set(firstBias, deltas[0]);
      return;
    }
    loadDeltas(rows);
    left.wrap(input, 0, rows, inputs);
    right.wrap(deltaProducts, 0, rows, outputs);
    if (isTransposed) {
      Kernels.multiplyTransposedLeft(right, left, weightsIn(gradient, result));
    } else {
      Kernels.multiplyTransposedLeft(left, right, weightsIn(gradient, result));
    }
    gradient.copyFrom(firstBias, units.biasGradient(), 0, outputs);
  }

  /**
   * Copies an output layer's deltas off-heap. Takes the place of {@link #gradient} before {@link
   * #propagate}.
   */
  void loadDeltas(int rows) {
    if (isOutput()) {
      units.takeDeltas(rows, deltaProducts);
    }
  }

  /** Writes a first layer's slice of the gradient. */
  void gradient(Batch batch, ParameterVector gradient) {
    if (batch.sparseSource() == null) {
      gradient(batch.features(), batch.rows(), gradient);
      return;
    }
    Kernels.clear(gradient, firstWeight, inputs * outputs);
    loadDeltas(batch.rows());
    copyDeltas(batch.rows());
    sparse.addTransposed(batch, deltas, gradient);
    gradient.copyFrom(firstBias, units.biasGradient(), 0, outputs);
  }

  /** Backpropagates the deltas to the previous layer. Must follow {@link #gradient}. */
  void propagate(ParameterVector theta, int rows, Dense before) {
    propagateTo(theta, rows, before.deltaProducts);
    before.takeDerivatives(before.deltaProducts, rows);
  }

  /** Writes the loss gradient with respect to the layer's inputs. Must follow {@link #gradient}. */
  void propagateTo(ParameterVector theta, int rows, ParameterVector derivatives) {
    left.wrap(deltaProducts, 0, rows, outputs);
    result.wrap(derivatives, 0, rows, inputs);
    if (isTransposed) {
      Kernels.multiply(left, weightsIn(theta, right), result);
    } else {
      Kernels.multiplyTransposedRight(left, weightsIn(theta, right), result);
    }
  }

  private MatrixView weightsIn(ParameterVector vector, MatrixView view) {
    return isTransposed
        ? view.wrap(vector, firstWeight, outputs, inputs)
        : view.wrap(vector, firstWeight, inputs, outputs);
  }

  /** Computes the deltas from the loss gradient with respect to the layer's activations. */
  void takeDerivatives(ParameterVector derivatives, int rows) {
    units.backward(derivatives, products, rows, deltaProducts);
  }

  @Override
  public void close() {
    products.close();
    deltaProducts.close();
  }
}
