package dev.starling.ops.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What this process writes its results to. */
public final class StandardOutput {
  private static final Path ITSELF = Path.of("/dev/fd/1");

  /** Of stat(2). */
  private static final int KIND = 0xF000;

  private static final int PIPE = 0x1000;
  private static final int SOCKET = 0xC000;

  private static final Path ERRORS = Path.of("/dev/fd/2");

  private StandardOutput() {}

  /** Whether standard error leads to the same place; false where nobody can say. */
  public static boolean takesErrors() {
    try {
      return Files.isSameFile(ITSELF, ERRORS);
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * Whether another process reads it, which may end before this one; false where nobody can say.
   */
  public static boolean hasReader() {
    try {
      int kind = (int) Files.getAttribute(ITSELF, "unix:mode") & KIND;
      return kind == PIPE || kind == SOCKET;
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
      return false;
    }
  }
}
