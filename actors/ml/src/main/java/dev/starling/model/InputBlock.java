package dev.starling.model;

import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;

/**
 * The first block of a {@link Network}, which feeds a batch to the first dense layer. Its
 * parameters are at the start of θ. Used by one thread at a time.
 */
interface InputBlock extends AutoCloseable {

  /** Returns the number of features that a batch must have. */
  int features();

  /** Returns the number of inputs of the first dense layer. */
  int outputs();

  default int parameters() {
    return 0;
  }

  default void initialise(ParameterVector theta, RandomStream random) {}

  default void freeze(ParameterVector theta) {}

  /**
   * Runs the forward pass of this block and of {@code first}.
   *
   * @param noise the source of dropout; null for none
   */
  void forward(ParameterVector theta, Batch batch, RandomStream noise, Dense first);

  /** Writes the gradient of {@code first} and of this block, from the deltas of {@code first}. */
  void backward(ParameterVector theta, Batch batch, Dense first, ParameterVector gradient);

  @Override
  default void close() {}

  /** Passes on the features as they are, with one-hot categories and imputed values. */
  record Features(int features) implements InputBlock {
    @Override
    public int outputs() {
      return features;
    }

    @Override
    public void forward(ParameterVector theta, Batch batch, RandomStream noise, Dense first) {
      first.forward(theta, batch);
    }

    @Override
    public void backward(
        ParameterVector theta, Batch batch, Dense first, ParameterVector gradient) {
      first.gradient(batch, gradient);
    }
  }
}
