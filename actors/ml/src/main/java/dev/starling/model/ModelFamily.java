package dev.starling.model;

import java.util.List;

/**
 * Kinds of models that a library of their own computes. Found by {@link java.util.ServiceLoader}
 * when their name is asked for, so that nothing of the library is loaded before.
 */
public interface ModelFamily {

  /** What their names begin with, up to the colon if there is one. */
  List<String> kinds();

  /**
   * Reads a name.
   *
   * @param kind one of {@link #kinds}
   * @param rest what follows the colon; may be empty
   * @throws IllegalArgumentException when there is no such model, in one line
   */
  ModelSpec parse(String kind, String rest);

  /** The model that {@link ModelSpec#definition()} described. */
  ModelSpec restore(String definition);
}
