package dev.starling.model;

import dev.starling.learning.stage.StageNetwork;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * A pipeline stage: consecutive layers of a network, plus the loss in the last stage. Together the
 * stages give bit-identical results to the whole network. Used by one thread at a time.
 */
public final class NetworkStage implements StageNetwork {
  private final Dense[] whole;
  private final int from;
  private final Dense[] layers;
  private final Dense last;
  private final int parameters;
  private final Loss loss;
  private final Batch targets;

  /**
   * @param whole all layers of the network
   * @param rows number of samples in every batch
   * @param classWeights see {@link Batch#weigh}
   */
  NetworkStage(Dense[] whole, int from, int to, Loss loss, int rows, float[] classWeights) {
    this.whole = whole;
    this.from = from;
    this.loss = loss;
    layers = new Dense[to - from];
    int first = 0;
    for (int i = from; i < to; i++) {
      layers[i - from] = whole[i].movedTo(first, rows);
      first += (int) whole[i].parameterCount();
    }
    last = layers[layers.length - 1];
    parameters = first;
    targets = Batch.allocate(rows, 1);
    targets.weigh(classWeights);
  }

  /** Initializes the stage's slice of θ to the values that it would have in the whole network. */
  public void initialise(ParameterVector theta, RandomStream random) {
    if (whole.length == 1) {
      theta.fill(0);
      return;
    }
    for (int i = 0; i < from; i++) {
      whole[i].skip(random);
    }
    for (Dense layer : layers) {
      layer.initialise(theta, random);
    }
  }

  /** Returns the stage's layers, within its own slice. */
  public List<LayerRange> layerRanges() {
    return LayerRange.consecutive(Arrays.stream(layers).mapToLong(Dense::parameterCount).toArray());
  }

  /** Returns the offset of the stage's slice in the whole network's θ. */
  public int firstParameter() {
    return (int) Arrays.stream(whole, 0, from).mapToLong(Dense::parameterCount).sum();
  }

  @Override
  public int parameters() {
    return parameters;
  }

  @Override
  public int inputs() {
    return layers[0].inputs();
  }

  @Override
  public int outputs() {
    return last.outputs();
  }

  @Override
  public void forward(
      ParameterVector theta, ParameterVector inputs, int rows, ParameterVector outputs) {
    forward(theta, inputs, rows);
    last.copyValues(rows);
    outputs.copyFrom(0, last.values(), 0, rows * last.outputs());
  }

  @Override
  public void backward(
      ParameterVector theta,
      ParameterVector inputs,
      int rows,
      ParameterVector outputs,
      ParameterVector gradient) {
    forward(theta, inputs, rows);
    last.takeDerivatives(outputs, rows);
    goBack(theta, inputs, rows, gradient);
  }

  @Override
  public double lossAndBackward(
      ParameterVector theta, ParameterVector inputs, int rows, ParameterVector gradient) {
    forward(theta, inputs, rows);
    targets.takeTargets(inputs, rows * inputs(), rows);
    double mean = loss.lossAndDeltas(last.values(), last.outputs(), targets, last.deltas());
    goBack(theta, inputs, rows, gradient);
    return mean;
  }

  private void forward(ParameterVector theta, ParameterVector inputs, int rows) {
    ParameterVector input = inputs;
    for (Dense layer : layers) {
      layer.forward(theta, input, rows);
      input = layer.activated();
    }
  }

  private void goBack(
      ParameterVector theta, ParameterVector inputs, int rows, ParameterVector gradient) {
    for (int i = layers.length - 1; i > 0; i--) {
      layers[i].gradient(layers[i - 1].activated(), rows, gradient);
      layers[i].propagate(theta, rows, layers[i - 1]);
    }
    layers[0].gradient(inputs, rows, gradient);
    if (from > 0) {
      layers[0].propagateTo(theta, rows, inputs);
    }
  }

  @Override
  public void close() {
    CloseHelper.closeAll(layers);
    targets.close();
  }
}
