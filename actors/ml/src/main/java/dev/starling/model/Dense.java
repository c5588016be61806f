package dev.starling.model;

import dev.starling.params.Kernels;
import dev.starling.params.MatrixView;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;

/**
 * A fully connected layer: A = f(X·W + b) for a batch X with one sample per row.
 *
 * <p>Its parameters are a slice of θ: W (inputs × outputs, row-major), then b. Matrix products run
 * off-heap in BLAS; element-wise operations run on arrays, where loops vectorize, with one bulk
 * copy each way. All buffers are allocated once. Used by one thread at a time.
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
  private final float[] values;
  private final float[] deltas;
  private final float[] bias;
  private final SparseProducts sparse;
  private final MatrixView left = new MatrixView();
  private final MatrixView right = new MatrixView();
  private final MatrixView result = new MatrixView();

  /**
   * @param firstParameter offset of this layer's slice in θ
   * @param maxRows maximum batch size
   */
  Dense(int inputs, int outputs, Activation activation, int firstParameter, int maxRows) {
    this(inputs, outputs, activation, firstParameter, maxRows, false);
  }

  private Dense(
      int inputs,
      int outputs,
      Activation activation,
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
    values = new float[most];
    deltas = new float[most];
    bias = new float[outputs];
    sparse = new SparseProducts(firstWeight, outputs);
  }

  /** Returns a layer whose W is outputs × inputs, as in DL4J. It cannot be a first layer. */
  static Dense transposed(
      int inputs, int outputs, Activation activation, int firstParameter, int maxRows) {
    return new Dense(inputs, outputs, activation, firstParameter, maxRows, true);
  }

  /**
   * Returns the parameter count of a layer of this shape, as a long because a model's total may
   * overflow an int.
   */
  static long parameters(int inputs, int outputs) {
    return (long) inputs * outputs + outputs;
  }

  int inputs() {
    return inputs;
  }

  int outputs() {
    return outputs;
  }

  /** Returns a layer of the same shape at another offset in θ, with its own buffers. */
  Dense movedTo(int firstParameter, int maxRows) {
    return new Dense(inputs, outputs, activation, firstParameter, maxRows, isTransposed);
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

  /** Returns the activations as a heap array. */
  float[] values() {
    return values;
  }

  /**
   * Returns the loss gradient with respect to the pre-activations. For the output layer, the loss
   * function fills this array.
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

  /** Fills {@link #values()}, and {@link #activated()} unless this is the last layer. */
  void forward(ParameterVector theta, ParameterVector input, int rows) {
    if (rows == 1 && outputs == 1 && activation == Activation.LINEAR) {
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
    products.copyTo(0, values, 0, rows * outputs);
    activate(theta, rows);
  }

  /** Runs the forward pass of a first layer. */
  void forward(ParameterVector theta, Batch batch) {
    if (batch.sparseSource() == null) {
      forward(theta, batch.features(), batch.rows());
      return;
    }
    sparse.multiply(batch, theta, values);
    activate(theta, batch.rows());
  }

  private void activate(ParameterVector theta, int rows) {
    int count = rows * outputs;
    theta.copyTo(firstBias, bias, 0, outputs);
    addBias(rows);
    if (activation != Activation.LINEAR) {
      activation.apply(values, count);
      products.copyFrom(0, values, 0, count);
    }
  }

  /**
   * Writes this layer's slice of the gradient, computed from its deltas and the input of {@link
   * #forward}.
   */
  void gradient(ParameterVector input, int rows, ParameterVector gradient) {
    loadDeltas(rows);
    if (rows == 1 && outputs == 1) {
      Kernels.multiple(deltas[0], input, gradient, firstWeight, inputs);
      gradient.set(firstBias, deltas[0]);
      return;
    }
    left.wrap(input, 0, rows, inputs);
    right.wrap(deltaProducts, 0, rows, outputs);
    if (isTransposed) {
      Kernels.multiplyTransposedLeft(right, left, weightsIn(gradient, result));
    } else {
      Kernels.multiplyTransposedLeft(left, right, weightsIn(gradient, result));
    }
    sumDeltas(rows);
    gradient.copyFrom(firstBias, bias, 0, outputs);
  }

  /** Copies the deltas off-heap. Takes the place of {@link #gradient} before {@link #propagate}. */
  void loadDeltas(int rows) {
    deltaProducts.copyFrom(0, deltas, 0, rows * outputs);
  }

  /** Writes a first layer's slice of the gradient. */
  void gradient(Batch batch, ParameterVector gradient) {
    if (batch.sparseSource() == null) {
      gradient(batch.features(), batch.rows(), gradient);
      return;
    }
    Kernels.clear(gradient, firstWeight, inputs * outputs);
    sparse.addTransposed(batch, deltas, gradient);
    sumDeltas(batch.rows());
    gradient.copyFrom(firstBias, bias, 0, outputs);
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
    int count = rows * outputs;
    derivatives.copyTo(0, deltas, 0, count);
    activation.multiplyByDerivative(deltas, values, count);
  }

  @Override
  public void close() {
    products.close();
    deltaProducts.close();
  }

  private void addBias(int rows) {
    if (outputs == 1) {
      // Setting up a one-iteration inner loop per row would cost more than the matrix product.
      float only = bias[0];
      for (int row = 0; row < rows; row++) {
        values[row] += only;
      }
      return;
    }
    for (int row = 0; row < rows; row++) {
      int from = row * outputs;
      for (int i = 0; i < outputs; i++) {
        values[from + i] += bias[i];
      }
    }
  }

  private void sumDeltas(int rows) {
    System.arraycopy(deltas, 0, bias, 0, outputs);
    for (int row = 1; row < rows; row++) {
      int from = row * outputs;
      for (int i = 0; i < outputs; i++) {
        bias[i] += deltas[from + i];
      }
    }
  }
}
