package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * What a learner sends in place of its model, to lead others astray. It trains and mixes as any
 * other does. As it stands, it is an honest one. Used by one thread.
 */
public interface Attack extends AutoCloseable {
  /** Sends models as they are. */
  Attack NONE = vector -> {};

  /** Puts into {@code sent}, which holds the model, what is sent instead. */
  void alter(ParameterVector sent);

  /** A part of another's model has come: the parameters from {@code offset} on. */
  default void hear(int offset, ParameterView received) {}

  default void save(StateWriter out) {}

  default void restore(StateReader in) {}

  @Override
  default void close() {}
}
