package dev.starling.model.dl4j;

import java.util.Arrays;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.api.layers.IOutputLayer;
import org.deeplearning4j.nn.api.layers.RecurrentLayer;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.nd4j.linalg.activations.impl.ActivationSigmoid;
import org.nd4j.linalg.activations.impl.ActivationSoftmax;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Validates that a network can be trained on the given data, and rejects it with a one-line message
 * otherwise.
 */
record NetworkCheck(String name, Dl4jNetwork layered) {

  /** Rejects architectures that are unsupported whatever the data. */
  void requireTrainable() {
    if (layered.isForked()) {
      throw refusal("it needs one input and one output");
    }
    if (!(layered.last() instanceof IOutputLayer)) {
      throw refusal("it has no output layer with a loss at its end");
    }
    for (Layer layer : layered.layers()) {
      if (layer instanceof RecurrentLayer) {
        throw refusal("it is recurrent, and samples here are no sequences");
      }
      if (layer.conf().getLayer().getConstraints() != null
          && !layer.conf().getLayer().getConstraints().isEmpty()) {
        throw refusal("its weights are constrained, which no learner would keep to");
      }
    }
  }

  /**
   * Validates the network's input and output against the data and returns its number of outputs.
   *
   * @param classes 0 for regression
   */
  int outputs(InputShape shape, int features, int classes) {
    long[] outputShape;
    try (INDArray one = Nd4j.zeros(DataType.FLOAT, 1, features)) {
      outputShape = layered.output(shape.shaped(one)).shape();
    } catch (RuntimeException misfit) {
      throw new IllegalArgumentException(
          "the network of %s does not take samples of %d features: %s"
              .formatted(name, features, NetworkSpec.firstLine(misfit)),
          misfit);
    }
    int width = outputShape.length == 2 ? (int) outputShape[1] : 0;
    if (width == 0) {
      throw refusal("it gives out " + Arrays.toString(outputShape) + " for a sample, not a row");
    }
    if (classes == 0) {
      require(width == 1, "the target is a number, and it gives out " + width);
    } else if (width == 1) {
      require(classes == 2, "the data have " + classes + " classes, and it gives out 1 number");
      require(ends(ActivationSigmoid.class), "its one output needs sigmoid to be a probability");
    } else {
      require(
          width == classes, "the data have %d classes, and it tells %d".formatted(classes, width));
      require(ends(ActivationSoftmax.class), "its outputs need softmax to be probabilities");
    }
    return width;
  }

  private boolean ends(Class<?> activation) {
    return layered.last().conf().getLayer() instanceof BaseLayer last
        && activation.isInstance(last.getActivationFn());
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw refusal(otherwise);
    }
  }

  private IllegalArgumentException refusal(String why) {
    return new IllegalArgumentException("the network of " + name + " cannot be trained: " + why);
  }
}
