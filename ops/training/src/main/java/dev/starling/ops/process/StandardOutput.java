package dev.starling.ops.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Inspects what this process's standard output is connected to. */
public final class StandardOutput {
  private static final Path ITSELF = Path.of("/dev/fd/1");

  /** The file type mask S_IFMT of stat(2). */
  private static final int KIND = 0xF000;

  private static final int PIPE = 0x1000;
  private static final int SOCKET = 0xC000;

  private static final Path ERRORS = Path.of("/dev/fd/2");

  private StandardOutput() {}

  /** Returns whether standard error goes to the same file; false if unknown. */
  public static boolean takesErrors() {
    try {
      return Files.isSameFile(ITSELF, ERRORS);
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * Returns whether standard output is a pipe or socket, whose reader may exit first; false if
   * unknown.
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
