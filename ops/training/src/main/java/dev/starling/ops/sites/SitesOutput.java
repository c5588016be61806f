package dev.starling.ops.sites;

import dev.starling.ops.terminal.Console;
import dev.starling.ops.text.FactList;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The terminal of a command among sites, and the warnings that it has printed. Not thread-safe. */
public final class SitesOutput {
  private final Console console;
  private final boolean isJson;
  private final boolean isQuiet;
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> noted = new HashSet<>();

  /**
   * @param isJson whether standard output gets JSON and nothing else
   * @param isQuiet whether progress is left out
   */
  public SitesOutput(Console console, boolean isJson, boolean isQuiet) {
    this.console = console;
    this.isJson = isJson;
    this.isQuiet = isQuiet;
  }

  Console console() {
    return console;
  }

  boolean isJson() {
    return isJson;
  }

  /** Returns the stream of the results for people. */
  PrintStream text() {
    return isJson ? console.people() : console.result();
  }

  /** Prints a warning, unless it has been printed. */
  void warn(String line) {
    if (warnings.add(FactList.printable(line))) {
      console.warn(FactList.printable(line));
    }
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  void note(String line) {
    console.note(FactList.printable(line));
  }

  void noteOnce(String line) {
    if (noted.add(line)) {
      note(line);
    }
  }

  void say(String line) {
    if (!isQuiet) {
      text().println(FactList.printable(line));
    }
  }

  void showProgress(String line) {
    if (!isQuiet) {
      console.people().println(line);
    }
  }
}
