package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * A Byzantine attack: alters the models that a learner sends. The attacker otherwise trains and
 * mixes normally. Used by one thread.
 */
public interface Attack extends AutoCloseable {
  /** Honest behaviour: sends models unchanged. */
  Attack NONE = vector -> {};

  /** Overwrites {@code sent}, which holds the true model, with the vector to send instead. */
  void alter(ParameterVector sent);

  /** Observes a chunk of a peer's model that starts at parameter {@code offset}. */
  default void observe(int offset, ParameterView received) {}

  default void save(StateWriter out) {}

  default void restore(StateReader in) {}

  @Override
  default void close() {}
}
