package dev.starling.saved;

import java.util.HashSet;
import java.util.Set;

/**
 * Generates unique names alongside user-defined column names, by appending underscores to a name
 * that is taken. Used by one thread.
 */
public final class UniqueNames {
  private final Set<String> taken = new HashSet<>();

  /** Reserves and returns {@code wanted}, with as many underscores as make it unique. */
  public String of(String wanted) {
    String name = wanted;
    while (!taken.add(name)) {
      name += "_";
    }
    return name;
  }
}
