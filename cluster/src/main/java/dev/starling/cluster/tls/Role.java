package dev.starling.cluster.tls;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The role that a certificate grants among sites. A group refuses submitters; other nodes ignore
 * the role.
 */
public enum Role {
  /** Holds data, and exchanges models with other sites. */
  SITE,
  /** Starts runs, and receives their results. */
  SUBMITTER;

  /** Returns the spelling in certificates and on the command line. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<Role> parse(String key) {
    return Stream.of(values()).filter(role -> role.key().equals(key)).findFirst();
  }
}
