package dev.starling.api;

import dev.starling.ops.terminal.Console;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * A console that discards command output, because the embedding application owns stdout and stderr.
 */
final class SilentConsole {
  private static final PrintStream NOWHERE =
      new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);

  static final Console CONSOLE = new Console(NOWHERE, NOWHERE, 0);

  private SilentConsole() {}
}
