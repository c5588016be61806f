package dev.starling.ops.terminal;

import java.io.PrintStream;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The output streams of a command. Used by the main thread, and by the thread that reports baseline
 * progress while the main thread waits.
 *
 * @param result the stream for results, which other programs may parse
 * @param people the stream for progress and diagnostics
 * @param width the terminal width of {@code people} in columns; 0 if it is not a terminal
 * @param hasColours whether {@code result} supports ANSI colours
 * @param isOneFile whether both streams go to the same terminal, file or pipe
 */
public record Console(
    PrintStream result, PrintStream people, int width, boolean hasColours, boolean isOneFile) {
  public static final String WIDTH_PROPERTY = "starling.terminal.width";
  private static final String RED = "\u001b[31m";
  private static final String DEFAULT_COLOUR = "\u001b[39m";

  /** Creates a console without colours. */
  public Console(PrintStream result, PrintStream people, int width) {
    this(result, people, width, false, false);
  }

  /**
   * Creates a console with the terminal width that the launcher script passes, if any.
   *
   * @param allowsColours false for a file, a pipe, or a user who turned colours off
   */
  public static Console of(
      PrintStream out, PrintStream err, BooleanSupplier allowsColours, boolean isOneFile) {
    int width = Math.max(0, Integer.getInteger(WIDTH_PROPERTY, 0));
    return new Console(out, err, width, width > 0 && allowsColours.getAsBoolean(), isOneFile);
  }

  public void print(String text) {
    result.print(text);
    result.flush();
  }

  /** Prints a line of the result. */
  public void println(String line) {
    print(line + System.lineSeparator());
  }

  /** Prints a message for the user, which is no part of the result. */
  public void note(String line) {
    people.println("starling: " + line);
  }

  public void warn(String line) {
    note("warning: " + line);
  }

  /** Replaces the terminal's current line, and leaves the cursor at the end of the new one. */
  public void overwrite(String line) {
    people.print("\r\u001b[K" + line);
    people.flush();
  }

  /** Prints each line as a warning. */
  public void warn(List<String> lines) {
    lines.forEach(this::warn);
  }

  public boolean isTerminal() {
    return width > 0;
  }

  /** Returns whether a warning in {@code result} needs a copy in {@code people} to be seen. */
  public boolean needsCopyOfWarnings() {
    return !hasColours && !isOneFile;
  }

  /** Returns problem messages in red, if colours are enabled. */
  public String alarming(String lines) {
    return hasColours() && !lines.isEmpty() ? red(lines) : lines;
  }

  static String red(String lines) {
    return RED + lines.stripTrailing() + DEFAULT_COLOUR + "\n";
  }
}
