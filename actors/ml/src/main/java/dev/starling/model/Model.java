package dev.starling.model;

import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.List;

/**
 * A trainable model: a function with parameters θ, its loss, and the gradient of the loss. This is
 * the only interface that a custom model implements; select it in a run as {@code
 * class:com.example.MyModel}.
 *
 * <p>A model holds no parameters. Each call receives θ, so that one instance serves all learners of
 * a thread. A model holds only scratch buffers, allocated once for the largest batch, because a
 * training step must not allocate. Used by one thread at a time.
 */
public interface Model extends AutoCloseable {

  /** Returns the length of θ. */
  int parameters();

  /**
   * Returns the number of values that {@link #predict} writes per sample, at least 1. The default
   * is 1.
   */
  default int outputs() {
    return 1;
  }

  /** Returns true for a classifier. The default is false: a regression model with one output. */
  default boolean classifies() {
    return false;
  }

  /**
   * Returns the indices in θ of the parameters that stay local to a learner when models are mixed.
   * The default is none.
   */
  default int[] ownParameters() {
    return new int[0];
  }

  /**
   * Returns the layers for a user's algorithm, in order and covering θ; see {@link
   * LayerRange#consecutive}. The default is one layer.
   */
  default List<LayerRange> layerRanges() {
    return LayerRange.consecutive(parameters());
  }

  /**
   * Initializes θ, using {@code random} as the only source of randomness. The default is all zeros.
   */
  default void initialise(ParameterVector theta, RandomStream random) {
    theta.fill(0);
  }

  /**
   * Prepares for the next training batch. All randomness during training, such as dropout masks,
   * must come from {@code random}. The default does nothing.
   */
  default void beforeBatch(RandomStream random) {}

  /**
   * Computes the mean loss of the batch at θ, and its gradient.
   *
   * @param gradient completely overwritten; has the length of θ
   * @return the mean loss over the samples, in nats for a classifier; infinite or NaN if θ has
   *     diverged
   */
  double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient);

  /**
   * Computes the prediction for each sample: for a classifier the probability of each class (with
   * one output, of class 1), for regression the predicted value.
   *
   * @param outputs receives {@code batch.rows() × outputs()} values, row-major
   */
  void predict(ParameterVector theta, Batch batch, float[] outputs);

  /** Frees off-heap buffers. */
  @Override
  default void close() {}
}
