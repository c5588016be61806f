package dev.starling.model;

import dev.starling.data.HeapFullException;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * The arithmetic of LeNet: two {@link ConvolutionBlock}s, a dense ReLU layer and a softmax output.
 * θ has DL4J's layout, in which a dense layer's W is outputs × inputs. Initialization is left to
 * the subclass. Used by one thread at a time.
 */
public abstract class ConvolutionalNetwork implements Model {
  private final int features;
  private final int maxBatch;
  private final int parameters;
  private final List<LayerRange> layerRanges;
  private final ConvolutionBlock first;
  private final ConvolutionBlock second;
  private final Dense hidden;
  private final Dense last;
  private final ParameterVector byFirst;
  private final ParameterVector bySecond;

  /**
   * The sizes of a network.
   *
   * @param side height and width of an image
   * @param isPadded whether convolutions and pooling use "same" padding, or none
   * @param hidden width of the dense layer
   */
  public record Shape(
      int channels, int side, boolean isPadded, int firstMaps, int secondMaps, int hidden) {}

  protected ConvolutionalNetwork(Shape shape, int classes, int maxBatch) {
    this.maxBatch = maxBatch;
    features = shape.channels() * shape.side() * shape.side();
    int middleSide = ConvolutionBlock.pooledSide(shape.side(), shape.isPadded());
    long lastSide = ConvolutionBlock.pooledSide(middleSide, shape.isPadded());
    long flattened = shape.secondMaps() * lastSide * lastSide;
    int secondStart = ConvolutionBlock.parameters(shape.channels(), shape.firstMaps());
    int hiddenStart =
        secondStart + ConvolutionBlock.parameters(shape.firstMaps(), shape.secondMaps());
    long lastStart = hiddenStart + (flattened + 1) * shape.hidden();
    parameters = Network.requireFewEnough(lastStart + Dense.parameters(shape.hidden(), classes));
    layerRanges =
        LayerRange.consecutive(
            secondStart,
            hiddenStart - secondStart,
            lastStart - hiddenStart,
            parameters - lastStart);
    long units = (long) shape.firstMaps() * middleSide * middleSide + flattened + classes;
    HeapFullException.requireArrays(
        units * maxBatch * Float.BYTES,
        () -> "the model has %,d units, and a batch of %,d samples".formatted(units, maxBatch));
    first =
        new ConvolutionBlock(
            shape.channels(), shape.side(), shape.firstMaps(), shape.isPadded(), 0, maxBatch);
    second =
        new ConvolutionBlock(
            shape.firstMaps(),
            middleSide,
            shape.secondMaps(),
            shape.isPadded(),
            secondStart,
            maxBatch);
    hidden =
        Dense.transposed(second.outputs(), shape.hidden(), Activation.RELU, hiddenStart, maxBatch);
    last = Dense.transposed(shape.hidden(), classes, Activation.LINEAR, (int) lastStart, maxBatch);
    byFirst = ParameterVector.allocate(first.activated().length());
    bySecond = ParameterVector.allocate(second.activated().length());
  }

  @Override
  public int parameters() {
    return parameters;
  }

  @Override
  public List<LayerRange> layerRanges() {
    return layerRanges;
  }

  @Override
  public int outputs() {
    return last.outputs();
  }

  @Override
  public boolean classifies() {
    return true;
  }

  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    Network.requireLength("the gradient", gradient, parameters);
    forward(theta, batch);
    int rows = batch.rows();
    double mean = Loss.SOFTMAX.lossAndDeltas(last.values(), last.outputs(), batch, last.deltas());
    last.gradient(hidden.activated(), rows, gradient);
    last.propagate(theta, rows, hidden);
    hidden.gradient(second.activated(), rows, gradient);
    hidden.propagateTo(theta, rows, bySecond);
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
    CloseHelper.closeAll(first, second, hidden, last, byFirst, bySecond);
  }

  private void forward(ParameterVector theta, Batch batch) {
    Network.requireLength("θ", theta, parameters);
    Network.requireFit(batch, features, maxBatch);
    first.forward(theta, batch.features(), batch.rows());
    second.forward(theta, first.activated(), batch.rows());
    hidden.forward(theta, second.activated(), batch.rows());
    last.forward(theta, hidden.activated(), batch.rows());
  }
}
