package dev.starling.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;

/** Formats the file and line of a configuration error. Stateless. */
public final class Place {
  private Place() {}

  /**
   * Returns "FILE:LINE: ", or "" for a command-line override or a default.
   *
   * @param origin may be null
   */
  public static String prefix(ConfigOrigin origin) {
    if (origin == null || origin.filename() == null || origin.resource() != null) {
      return "";
    }
    String line = origin.lineNumber() > 0 ? ":" + origin.lineNumber() : "";
    return origin.filename() + line + ": ";
  }

  /**
   * Converts a HOCON parse error into a one-line exception.
   *
   * @param source the name of a bundled resource, which has no path that a user could open; else ""
   */
  public static RunConfigException unreadable(ConfigException e, String source) {
    String line = e.getMessage().lines().findFirst().orElse("cannot be read");
    String told = e.origin() == null ? "" : e.origin().description() + ": ";
    String bare = line.startsWith(told) ? line.substring(told.length()) : line;
    // Drop the library's advice to switch to another file format.
    int advice = bare.indexOf(", or you may be able to rename the file");
    return new RunConfigException(
        (source.isEmpty() ? prefix(e.origin()) : source + ": ")
            + (advice < 0 ? bare : bare.substring(0, advice) + ")"),
        e);
  }
}
