package dev.starling.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;

/** Tells where in a file something is wrong. Stateless. */
public final class Place {
  private Place() {}

  /**
   * "FILE:LINE: ", or nothing for what came from the command line or is a default.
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
   * What the library says of a file that cannot be read, in one line.
   *
   * @param source the name of a bundled file, which has no path that people could open; else empty
   */
  public static RunConfigException unreadable(ConfigException e, String source) {
    String line = e.getMessage().lines().findFirst().orElse("cannot be read");
    String told = e.origin() == null ? "" : e.origin().description() + ": ";
    String bare = line.startsWith(told) ? line.substring(told.length()) : line;
    // The library's advice for people who may choose another format.
    int advice = bare.indexOf(", or you may be able to rename the file");
    return new RunConfigException(
        (source.isEmpty() ? prefix(e.origin()) : source + ": ")
            + (advice < 0 ? bare : bare.substring(0, advice) + ")"),
        e);
  }
}
