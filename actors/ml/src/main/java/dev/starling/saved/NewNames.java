package dev.starling.saved;

import java.util.HashSet;
import java.util.Set;

/**
 * Hands out names beside those of anybody's columns, each once: one that is taken gets an
 * underscore at its end. Used by one thread.
 */
public final class NewNames {
  private final Set<String> taken = new HashSet<>();

  /** {@code wanted}, or what comes nearest. */
  public String of(String wanted) {
    String name = wanted;
    while (!taken.add(name)) {
      name += "_";
    }
    return name;
  }
}
