package dev.starling.model;

import dev.starling.data.HeapFullException;
import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A feed-forward network: an {@link InputBlock}, dense layers and a loss. The linear, logistic and
 * softmax models have a single layer, an MLP adds hidden layers, and {@code tabular} embeds the
 * columns first. θ holds the input block's parameters and then the layers in order, each as W
 * (inputs × outputs, row-major) and then b. Used by one thread at a time.
 */
final class Network implements Model {
  /**
   * The hidden layers; a linear model has no widths.
   *
   * @param hasZeroOutputLayer whether the layer after them starts at 0, so that the initial model
   *     predicts a constant
   */
  record Hidden(int[] widths, Activation activation, double dropout, boolean hasZeroOutputLayer) {}

  private final InputBlock input;
  private final int maxBatch;
  private final int parameters;
  private final Loss loss;
  private final Dense[] layers;
  private final Dense last;
  private final boolean hasZeroOutputLayer;

  /** The source of dropout for the next training batch; null otherwise. */
  private RandomStream noise;

  private boolean dropsActivations = true;

  /**
   * @param hidden widths of the hidden layers; empty for a linear model
   * @param outputs width of the output layer
   * @param maxBatch maximum batch size
   */
  Network(int features, int[] hidden, Activation activation, int outputs, Loss loss, int maxBatch) {
    this(
        new InputBlock.Features(features),
        new Hidden(hidden, activation, 0, hidden.length == 0),
        outputs,
        loss,
        maxBatch);
  }

  /** Creates a network that owns {@code input}. */
  Network(InputBlock input, Hidden shape, int outputs, Loss loss, int maxBatch) {
    int[] hidden = shape.widths();
    this.input = input;
    hasZeroOutputLayer = shape.hasZeroOutputLayer();
    this.maxBatch = maxBatch;
    this.loss = loss;
    this.parameters = countParameters(input, hidden, outputs);
    long units = Arrays.stream(hidden).asLongStream().sum() + outputs;
    HeapFullException.requireArrays(
        2 * units * maxBatch * Float.BYTES,
        () -> "the model has %,d units, and a batch of %,d samples".formatted(units, maxBatch));
    layers = new Dense[hidden.length + 1];
    int inputs = input.outputs();
    int first = input.parameters();
    for (int i = 0; i < hidden.length; i++) {
      layers[i] =
          new Dense(inputs, hidden[i], shape.activation(), shape.dropout(), first, maxBatch);
      first += (int) Dense.parameters(inputs, hidden[i]);
      inputs = hidden[i];
    }
    last = new Dense(inputs, outputs, Activation.LINEAR, 0, first, maxBatch);
    layers[hidden.length] = last;
  }

  /** Returns whether all parameters are in dense layers, as pipeline stages and DP-SGD assume. */
  boolean isAllDense() {
    return input.parameters() == 0;
  }

  /** Describes the layers in their order in θ, each with its activation. */
  List<Layer> layers() {
    return Arrays.stream(layers)
        .map(layer -> layer.inTheta(layer == last ? loss.end() : layer.end()))
        .toList();
  }

  /** Returns the parameter count of each layer. */
  long[] layerParameters() {
    return Arrays.stream(layers).mapToLong(Dense::parameterCount).toArray();
  }

  /** Counts the embeddings of all columns as one layer. */
  @Override
  public List<LayerRange> layerRanges() {
    return LayerRange.consecutive(
        LongStream.concat(LongStream.of(input.parameters()), Arrays.stream(layerParameters()))
            .toArray());
  }

  /** Returns the embeddings, if there are any, and W and b of each layer. */
  List<NamedTensor> namedTensors() {
    List<NamedTensor> tensors = new ArrayList<>();
    if (!isAllDense()) {
      tensors.add(NamedTensor.flat("embeddings", new LayerRange(0, input.parameters())));
    }
    List<Layer> dense = layers();
    for (int i = 0; i < dense.size(); i++) {
      Layer layer = dense.get(i);
      LayerRange weights = new LayerRange(layer.weights(), layer.inputs() * layer.outputs());
      tensors.add(
          new NamedTensor(
              "layer" + i + ".weight", List.of(layer.inputs(), layer.outputs()), weights));
      tensors.add(
          NamedTensor.flat("layer" + i + ".bias", new LayerRange(layer.biases(), layer.outputs())));
    }
    return tensors;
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
    theta.fill(0);
    input.initialise(theta, random);
    for (Dense layer : layers) {
      if (layer != last || !hasZeroOutputLayer) {
        layer.initialise(theta, random);
      }
    }
  }

  @Override
  public void beforeBatch(RandomStream random) {
    beforeBatch(random, 1);
  }

  /**
   * Prepares for a batch that has dropout in its hidden layers only with the probability {@code
   * share}, which scales the penalty that dropout adds to the expected loss. The input block keeps
   * its dropout, without which it would memorize rare categories.
   */
  void beforeBatch(RandomStream random, double share) {
    noise = random;
    dropsActivations = share >= 1 || random.nextDouble() < share;
  }

  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    requireLength("the gradient", gradient, parameters);
    forward(theta, batch, noise);
    noise = null;
    int rows = batch.rows();
    double mean = loss.lossAndDeltas(last.values(), last.outputs(), batch, last.deltas());
    for (int i = layers.length - 1; i > 0; i--) {
      layers[i].gradient(layers[i - 1].activated(), rows, gradient);
      layers[i].propagate(theta, rows, layers[i - 1]);
    }
    input.backward(theta, batch, layers[0], gradient);
    return mean;
  }

  /** Computes the activations and the deltas of every layer for a batch, but no gradient. */
  void backpropagate(ParameterVector theta, Batch batch) {
    forward(theta, batch, null);
    loss.lossAndDeltas(last.values(), last.outputs(), batch, last.deltas());
    for (int i = layers.length - 1; i > 0; i--) {
      layers[i].loadDeltas(batch.rows());
      layers[i].propagate(theta, batch.rows(), layers[i - 1]);
      layers[i - 1].copyValues(batch.rows());
      layers[i - 1].copyDeltas(batch.rows());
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
    forward(theta, batch, null);
    System.arraycopy(last.values(), 0, outputs, 0, batch.rows() * last.outputs());
    loss.toPredictions(outputs, last.outputs(), batch.rows());
  }

  void freeze(ParameterVector theta) {
    requireLength("θ", theta, parameters);
    input.freeze(theta);
  }

  /** Converts the output layer's raw values to predictions in place. */
  void toPredictions(float[] outputs, int rows) {
    loss.toPredictions(outputs, last.outputs(), rows);
  }

  @Override
  public void close() {
    input.close();
    for (Dense layer : layers) {
      layer.close();
    }
  }

  private void forward(ParameterVector theta, Batch batch, RandomStream dropoutNoise) {
    requireLength("θ", theta, parameters);
    requireFit(batch, input.features(), maxBatch);
    for (int i = 0; i < layers.length - 1; i++) {
      layers[i].drawDropout(dropsActivations ? dropoutNoise : null);
    }
    input.forward(theta, batch, dropoutNoise, layers[0]);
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

  private static int countParameters(InputBlock input, int[] hidden, int outputs) {
    long sum = input.parameters();
    int inputs = input.outputs();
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
