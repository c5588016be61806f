package dev.starling.algorithm;

import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import java.util.List;

/** A learner's model and data, as its algorithm sees them. Used by the learner's thread. */
public interface LocalModel {
  /** Returns the layers of θ, in order and without gaps. */
  List<LayerRange> layers();

  /** Returns the tensors of θ, in order and without gaps; by default one for each layer. */
  default List<NamedTensor> namedTensors() {
    return NamedTensor.ofLayers(layers());
  }

  /** Returns the number of samples in the partition, at least 1. */
  int samples();

  /**
   * Returns the mean loss of any parameters on samples of the partition, and leaves the training as
   * it is.
   *
   * @param samples at least one number below {@link #samples()}; null for the latest mini-batch
   * @param gradient receives the gradient, which is computed in training mode; null for the loss
   *     alone, which is computed as in an evaluation
   */
  default double lossAt(ParameterVector theta, int[] samples, ParameterVector gradient) {
    throw new IllegalStateException(
        "an algorithm cannot compute losses under DP-SGD, at sites, or with pipeline stages");
  }
}
