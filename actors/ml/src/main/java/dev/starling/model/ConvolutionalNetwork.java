package dev.starling.model;

import dev.starling.data.HeapFullException;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;

/**
 * The arithmetic of the LeNets: two {@link ConvolutionBlock}s, dense ReLU layers and a softmax
 * output. θ has DL4J's layout, in which a dense layer's W is outputs × inputs. Used by one thread
 * at a time.
 */
public class ConvolutionalNetwork implements Model {
  private final Shape shape;
  private final int maxBatch;
  private final int parameters;
  private final ConvolutionBlock first;
  private final ConvolutionBlock second;
  private final Dense[] dense;
  private final Dense last;
  private final ParameterVector byFirst;
  private final ParameterVector bySecond;

  /**
   * The sizes of a network.
   *
   * @param hidden widths of the dense ReLU layers
   */
  public record Shape(Convolution first, Convolution second, List<Integer> hidden) {
    /** Returns the dense layers in their order in θ. Their W is transposed. */
    public List<Layer> layers(int classes) {
      List<Layer> layers = new ArrayList<>();
      int inputs = second.outputs();
      int at = first.parameters() + second.parameters();
      for (int i = 0; i <= hidden.size(); i++) {
        int outputs = i < hidden.size() ? hidden.get(i) : classes;
        int end = Network.requireFewEnough(at + Dense.parameters(inputs, outputs));
        Layer.End activation = i < hidden.size() ? Layer.End.RELU : Layer.End.SOFTMAX;
        layers.add(new Layer(inputs, outputs, activation, at, end - outputs));
        inputs = outputs;
        at = end;
      }
      return layers;
    }
  }

  protected ConvolutionalNetwork(Shape shape, int classes, int maxBatch) {
    this.shape = shape;
    this.maxBatch = maxBatch;
    List<Layer> layers = shape.layers(classes);
    parameters = layers.getLast().biases() + classes;
    long units = (long) shape.first().outputs() + shape.second().outputs() + classes;
    HeapFullException.requireArrays(
        units * maxBatch * Float.BYTES,
        () -> "the model has %,d units, and a batch of %,d samples".formatted(units, maxBatch));
    first = new ConvolutionBlock(shape.first(), 0, maxBatch);
    second = new ConvolutionBlock(shape.second(), shape.first().parameters(), maxBatch);
    dense = layers.stream().map(layer -> Dense.transposed(layer, maxBatch)).toArray(Dense[]::new);
    last = dense[dense.length - 1];
    byFirst = ParameterVector.allocate(first.activated().length());
    bySecond = ParameterVector.allocate(second.activated().length());
  }

  @Override
  public int parameters() {
    return parameters;
  }

  @Override
  public List<LayerRange> layerRanges() {
    return LayerRange.consecutive(
        LongStream.concat(
                LongStream.of(shape.first().parameters(), shape.second().parameters()),
                IntStream.range(0, dense.length).mapToLong(i -> dense[i].parameterCount()))
            .toArray());
  }

  @Override
  public int outputs() {
    return last.outputs();
  }

  @Override
  public boolean classifies() {
    return true;
  }

  /** Draws weights and biases uniformly within ±1/√(fan-in), as PyTorch does. */
  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    int at = 0;
    List<LayerRange> layers = layerRanges();
    for (int i = 0; i < layers.size(); i++) {
      int fanIn = i < 2 ? (i == 0 ? shape.first() : shape.second()).fanIn() : dense[i - 2].inputs();
      for (int end = at + layers.get(i).length(); at < end; at++) {
        theta.set(at, (float) ((2 * random.nextDouble() - 1) / StrictMath.sqrt(fanIn)));
      }
    }
  }

  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    Network.requireLength("the gradient", gradient, parameters);
    forward(theta, batch);
    int rows = batch.rows();
    double mean = Loss.SOFTMAX.lossAndDeltas(last.values(), last.outputs(), batch, last.deltas());
    for (int i = dense.length - 1; i > 0; i--) {
      dense[i].gradient(dense[i - 1].activated(), rows, gradient);
      dense[i].propagate(theta, rows, dense[i - 1]);
    }
    dense[0].gradient(second.activated(), rows, gradient);
    dense[0].propagateTo(theta, rows, bySecond);
    second.backward(first.activated(), rows, bySecond, gradient, byFirst);
    first.backward(batch.features(), rows, byFirst, gradient, null);
    return mean;
  }

  @Override
  public void predict(ParameterVector theta, Batch batch, float[] outputs) {
    forward(theta, batch);
    System.arraycopy(last.values(), 0, outputs, 0, batch.rows() * last.outputs());
    Loss.SOFTMAX.toPredictions(outputs, last.outputs(), batch.rows());
  }

  @Override
  public void close() {
    CloseHelper.closeAll(first, second, byFirst, bySecond);
    CloseHelper.closeAll(dense);
  }

  private void forward(ParameterVector theta, Batch batch) {
    Network.requireLength("θ", theta, parameters);
    Network.requireFit(batch, shape.first().inputs(), maxBatch);
    first.forward(theta, batch.features(), batch.rows());
    second.forward(theta, first.activated(), batch.rows());
    ParameterVector input = second.activated();
    for (Dense layer : dense) {
      layer.forward(theta, input, batch.rows());
      input = layer.activated();
    }
  }
}
