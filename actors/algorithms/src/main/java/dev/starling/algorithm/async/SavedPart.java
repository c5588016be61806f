package dev.starling.algorithm.async;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/** State that is saved, restored and freed with its algorithm. */
interface SavedPart extends AutoCloseable {
  void save(StateWriter out);

  void restore(StateReader in);

  @Override
  default void close() {}
}
