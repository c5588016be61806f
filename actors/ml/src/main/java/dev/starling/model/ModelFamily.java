package dev.starling.model;

import java.util.List;

/**
 * Service provider for models that an external library computes. Providers are looked up by {@link
 * java.util.ServiceLoader} when a model name is parsed, so that the library is not loaded earlier.
 */
public interface ModelFamily {

  /** Returns the model name prefixes (the part before any colon) that this family handles. */
  List<String> kinds();

  /**
   * Parses a model name.
   *
   * @param kind one of {@link #kinds}
   * @param rest the text after the colon; may be empty
   * @throws IllegalArgumentException with a one-line message if there is no such model
   */
  ModelSpec parse(String kind, String rest);

  /** Recreates a model from its {@link ModelSpec#definition()}. */
  ModelSpec restore(String definition);
}
