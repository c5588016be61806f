package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;

/**
 * The layers of one stage. It holds no parameters: they come with each call, in the version that is
 * meant. Used by one thread at a time.
 */
public interface StageNetwork extends AutoCloseable {
  /** Length of the stage's part of θ. */
  int parameters();

  /** Numbers that come in for each sample. */
  int inputs();

  /** Numbers that go out for each sample. */
  int outputs();

  /**
   * One pass forward.
   *
   * @param inputs {@code rows × inputs()} numbers; what follows is left alone
   * @param outputs receives {@code rows × outputs()} numbers
   */
  void forward(ParameterVector theta, ParameterVector inputs, int rows, ParameterVector outputs);

  /**
   * The same pass forward again, and back.
   *
   * @param theta as it was in {@link #forward}
   * @param inputs the same; derivatives of the loss by them take their place, but for the first
   *     stage
   * @param outputs derivatives of the loss by what went out
   * @param gradient is overwritten as a whole
   */
  void backward(
      ParameterVector theta,
      ParameterVector inputs,
      int rows,
      ParameterVector outputs,
      ParameterVector gradient);

  /**
   * The last stage's pass, forward and back at once.
   *
   * @param inputs {@code rows × inputs()} numbers, which their derivatives replace, and then the
   *     target of each row
   * @return the mean loss
   */
  double lossAndBackward(
      ParameterVector theta, ParameterVector inputs, int rows, ParameterVector gradient);

  @Override
  void close();
}
