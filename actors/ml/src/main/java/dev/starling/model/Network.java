package dev.starling.model;

import dev.starling.data.HeapFullException;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;

/**
 * A feed-forward network of dense layers with a loss. The linear, logistic and softmax models have
 * a single layer; an MLP adds hidden layers. θ concatenates the layers in order, each as W (inputs
 * × outputs, row-major) and then b. Used by one thread at a time.
 */
final class Network implements Model {
  private final int features;
  private final int maxBatch;
  private final int parameters;
  private final Loss loss;
  private final Dense[] layers;
  private final Dense last;

  /**
   * @param hidden widths of the hidden layers; empty for a linear model
   * @param outputs width of the output layer
   * @param maxBatch maximum batch size
   */
  Network(int features, int[] hidden, Activation activation, int outputs, Loss loss, int maxBatch) {
    this.features = features;
    this.maxBatch = maxBatch;
    this.loss = loss;
    this.parameters = countParameters(features, hidden, outputs);
    long units = Arrays.stream(hidden).asLongStream().sum() + outputs;
    HeapFullException.requireArrays(
        2 * units * maxBatch * Float.BYTES,
        () -> "the model has %,d units, and a batch of %,d samples".formatted(units, maxBatch));
    layers = new Dense[hidden.length + 1];
    int inputs = features;
    int first = 0;
    for (int i = 0; i < hidden.length; i++) {
      layers[i] = new Dense(inputs, hidden[i], activation, first, maxBatch);
      first += (int) Dense.parameters(inputs, hidden[i]);
      inputs = hidden[i];
    }
    last = new Dense(inputs, outputs, Activation.LINEAR, first, maxBatch);
    layers[hidden.length] = last;
  }

  /** Describes the layers in their order in θ, each with its activation. */
  List<Layer> layers() {
    return Arrays.stream(layers)
        .map(layer -> layer.inTheta(layer == last ? loss.end() : layer.end()))
        .toList();
  }

  /** Returns the parameter count of each layer. */
  long[] layerParameters() {
    return Arrays.stream(layers)
        .mapToLong(layer -> Dense.parameters(layer.inputs(), layer.outputs()))
        .toArray();
  }

  /** Returns the layers in [{@code from}, {@code to}) as a pipeline stage. */
  NetworkStage stage(int from, int to, int rows, float[] classWeights) {
    return new NetworkStage(layers, from, to, loss, rows, classWeights);
  }

  @Override
  public int parameters() {
    return parameters;
  }

  @Override
  public int outputs() {
    return last.outputs();
  }

  @Override
  public boolean classifies() {
    return loss != Loss.SQUARED;
  }

  /**
   * Initializes a single layer, whose loss is convex, with zeros, and deeper networks randomly to
   * break symmetry.
   */
  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    requireLength("θ", theta, parameters);
    if (layers.length == 1) {
      theta.fill(0);
      return;
    }
    for (Dense layer : layers) {
      layer.initialise(theta, random);
    }
  }

  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    requireLength("the gradient", gradient, parameters);
    forward(theta, batch);
    int rows = batch.rows();
    double mean = loss.lossAndDeltas(last.values(), last.outputs(), batch, last.deltas());
    for (int i = layers.length - 1; i > 0; i--) {
      layers[i].gradient(layers[i - 1].activated(), rows, gradient);
      layers[i].propagate(theta, rows, layers[i - 1]);
    }
    layers[0].gradient(batch, gradient);
    return mean;
  }

  /** Computes the activations and the deltas of every layer for a batch, but no gradient. */
  void backpropagate(ParameterVector theta, Batch batch) {
    forward(theta, batch);
    loss.lossAndDeltas(last.values(), last.outputs(), batch, last.deltas());
    for (int i = layers.length - 1; i > 0; i--) {
      layers[i].loadDeltas(batch.rows());
      layers[i].propagate(theta, batch.rows(), layers[i - 1]);
    }
  }

  /** Returns a layer's activations after {@link #backpropagate}, rows × outputs. */
  float[] activations(int layer) {
    return layers[layer].values();
  }

  /** Returns a layer's deltas after {@link #backpropagate}, rows × outputs. */
  float[] deltas(int layer) {
    return layers[layer].deltas();
  }

  @Override
  public void predict(ParameterVector theta, Batch batch, float[] outputs) {
    forward(theta, batch);
    System.arraycopy(last.values(), 0, outputs, 0, batch.rows() * last.outputs());
    loss.toPredictions(outputs, last.outputs(), batch.rows());
  }

  /** Converts the output layer's raw values to predictions in place. */
  void toPredictions(float[] outputs, int rows) {
    loss.toPredictions(outputs, last.outputs(), rows);
  }

  @Override
  public void close() {
    for (Dense layer : layers) {
      layer.close();
    }
  }

  private void forward(ParameterVector theta, Batch batch) {
    requireLength("θ", theta, parameters);
    requireFit(batch, features, maxBatch);
    layers[0].forward(theta, batch);
    for (int i = 1; i < layers.length; i++) {
      layers[i].forward(theta, layers[i - 1].activated(), batch.rows());
    }
  }

  static void requireLength(String what, ParameterVector vector, int parameters) {
    if (vector.length() != parameters) {
      throw new IllegalArgumentException(
          what + " has " + vector.length() + " parameters, the model " + parameters);
    }
  }

  static void requireFit(Batch batch, int features, int maxBatch) {
    if (batch.width() != features) {
      throw new IllegalArgumentException(
          "the batch has " + batch.width() + " features, but the model expects " + features);
    }
    if (batch.rows() < 1 || batch.rows() > maxBatch) {
      throw new IllegalArgumentException(
          "the batch has " + batch.rows() + " samples, but the model accepts 1 to " + maxBatch);
    }
  }

  private static int countParameters(int features, int[] hidden, int outputs) {
    long sum = 0;
    int inputs = features;
    for (int width : hidden) {
      sum += Dense.parameters(inputs, width);
      inputs = width;
    }
    return requireFewEnough(sum + Dense.parameters(inputs, outputs));
  }

  static int requireFewEnough(long sum) {
    if (sum > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "the model would have " + sum + " parameters; at most " + Integer.MAX_VALUE + " fit");
    }
    return (int) sum;
  }
}
