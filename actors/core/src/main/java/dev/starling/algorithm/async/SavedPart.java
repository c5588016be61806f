package dev.starling.algorithm.async;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/** State of an algorithm that is saved, restored and given back with it. */
interface SavedPart extends AutoCloseable {
  void save(StateWriter out);

  void restore(StateReader in);

  @Override
  default void close() {}
}
