package dev.starling.python;

import java.nio.file.Path;

/**
 * Guards against Python code that only a saved model or a stored run names. Such a directory may
 * come from anybody, so its code runs only if the user names it too, or opts in.
 */
public final class StoredCode {
  /** The system property that opts in, which {@code --trust-code} sets. */
  public static final String PROPERTY = "starling.trust-code";

  private StoredCode() {}

  /**
   * Refuses code unless the user has opted in.
   *
   * @param file the file that names the code
   * @param alternative another way to go on, which ends with "or "; may be empty
   * @throws IllegalArgumentException unless the user has opted in
   */
  public static void requireTrust(Path file, String code, String alternative) {
    if (!Boolean.getBoolean(PROPERTY)) {
      throw new IllegalArgumentException(
          "%s names Python code (%s), which could do anything: %sadd --trust-code if you trust it"
              .formatted(file, code.replaceAll("\\p{Cntrl}", "?"), alternative));
    }
  }
}
