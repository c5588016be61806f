package dev.starling.ops.terminal;

import java.io.PrintStream;
import java.util.function.BooleanSupplier;

/**
 * Where output goes. Used by the main thread, and by the thread that reports of the bounds while
 * the main thread waits for them.
 *
 * @param result the outcome, which other programs may read
 * @param people everything else
 * @param width columns of the terminal that {@code people} is; 0 when it is none
 * @param hasColours whether {@code result} takes ANSI colours
 */
public record Console(PrintStream result, PrintStream people, int width, boolean hasColours) {
  private static final String WIDTH_PROPERTY = "starling.terminal.width";
  private static final String RED = "\u001b[31m";
  private static final String DEFAULT_COLOUR = "\u001b[39m";

  /** Creates a console without colours. */
  public Console(PrintStream result, PrintStream people, int width) {
    this(result, people, width, false);
  }

  /**
   * Creates the console of the terminal whose width the start script passes, if there is one.
   *
   * @param allowsColours false for a file, a pipe, or a user who turned colours off
   */
  public static Console of(PrintStream out, PrintStream err, BooleanSupplier allowsColours) {
    int width = Math.max(0, Integer.getInteger(WIDTH_PROPERTY, 0));
    return new Console(out, err, width, width > 0 && allowsColours.getAsBoolean());
  }

  public boolean isTerminal() {
    return width > 0;
  }

  /** Lines that say what is wrong, in red where there are colours. */
  public String alarming(String lines) {
    return hasColours() && !lines.isEmpty() ? red(lines) : lines;
  }

  static String red(String lines) {
    return RED + lines.stripTrailing() + DEFAULT_COLOUR + "\n";
  }
}
