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
      throw refusal("it does not end in an output layer with a loss function");
    }
    for (Layer layer : layered.layers()) {
      if (layer instanceof RecurrentLayer) {
        throw refusal("it is recurrent, and sequence data are not supported");
      }
      if (layer.conf().getLayer().getConstraints() != null
          && !layer.conf().getLayer().getConstraints().isEmpty()) {
        throw refusal("it has weight constraints, which are not supported");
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
          "the network of %s does not accept samples of %d features: %s"
              .formatted(name, features, NetworkSpec.firstLine(misfit)),
          misfit);
    }
    int width = outputShape.length == 2 ? (int) outputShape[1] : 0;
    if (width == 0) {
      throw refusal(
          "its output has the shape "
              + Arrays.toString(outputShape)
              + " for one sample; expected a row vector");
    }
    if (classes == 0) {
      require(width == 1, "regression needs 1 output, but it has " + width);
    } else if (width == 1) {
      require(classes == 2, "the data have " + classes + " classes, but it has 1 output");
      require(
          ends(ActivationSigmoid.class),
          "its single output needs a sigmoid activation to be a probability");
    } else {
      require(
          width == classes,
          "the data have %d classes, but it has %d outputs".formatted(classes, width));
      require(
          ends(ActivationSoftmax.class),
          "its outputs need a softmax activation to be probabilities");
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
