package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * One rule of stepping, with what it remembers from step to step. That memory is of the length of θ
 * or of nothing. It stays with its learner: it is saved with it and never sent, and a model that is
 * mixed in leaves it as it is. Used by one thread.
 */
public interface Optimizer extends AutoCloseable {
  /**
   * Moves θ by one step.
   *
   * @param theta θ, changed in place
   * @param along the gradient, or what an algorithm takes for it; only read
   * @param size of the step, at least 0: schedule × objective scale
   */
  void step(ParameterVector theta, ParameterVector along, double size);

  /** The loss of the mini-batch whose gradient comes next; most rules do without. */
  default void observe(double loss) {}

  /** Forgets what belongs to a model that is gone. */
  void reset();

  /** Writes what it remembers. */
  void save(StateWriter out);

  /** Takes up what an optimizer of the same settings and length has saved. */
  void restore(StateReader in);

  /** Gives its memory back. */
  @Override
  void close();
}
