package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;

/**
 * The layers of one pipeline stage. Holds no parameters: each call passes the version to use. Used
 * by one thread at a time.
 */
public interface StageNetwork extends AutoCloseable {
  /** Returns the length of the stage's part of θ. */
  int parameters();

  /** Returns the number of input features per sample. */
  int inputs();

  /** Returns the number of output features per sample. */
  int outputs();

  /**
   * Runs a forward pass.
   *
   * @param inputs {@code rows × inputs()} values; anything after them is left unchanged
   * @param outputs receives {@code rows × outputs()} values
   */
  void forward(ParameterVector theta, ParameterVector inputs, int rows, ParameterVector outputs);

  /**
   * Recomputes the forward pass and runs the backward pass.
   *
   * @param theta the parameters that {@link #forward} used
   * @param inputs the inputs that {@link #forward} used; overwritten with the loss's gradient with
   *     respect to them, except in the first stage
   * @param outputs the gradient of the loss with respect to the outputs
   * @param gradient overwritten completely
   */
  void backward(
      ParameterVector theta,
      ParameterVector inputs,
      int rows,
      ParameterVector outputs,
      ParameterVector gradient);

  /**
   * Runs the last stage's forward and backward pass together.
   *
   * @param inputs {@code rows × inputs()} values, which are overwritten with their gradient,
   *     followed by the target of each row
   * @return the mean loss
   */
  double lossAndBackward(
      ParameterVector theta, ParameterVector inputs, int rows, ParameterVector gradient);

  @Override
  void close();
}
