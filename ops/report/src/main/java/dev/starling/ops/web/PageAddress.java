package dev.starling.ops.web;

import dev.starling.ops.process.StandardOutput;
import dev.starling.ops.terminal.Console;

/** Tells people and scripts where a page is. Stateless. */
public final class PageAddress {
  private PageAddress() {}

  /**
   * Prints a line among the results. Who sends these to a file reads it on standard error as well.
   *
   * @param isJson whether the results are for a program, which expects nothing else there
   * @param address perhaps with more words behind it
   */
  public static void tell(Console console, boolean isJson, String address) {
    String line = "watch       " + address;
    if (!isJson) {
      console.result().println(line);
      console.result().flush();
    }
    if (isJson || !StandardOutput.takesErrors()) {
      console.people().println(line);
    }
  }
}
