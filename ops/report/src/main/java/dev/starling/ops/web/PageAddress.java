package dev.starling.ops.web;

import dev.starling.ops.process.StandardOutput;
import dev.starling.ops.terminal.Console;

/** Prints the live page's URL for users and scripts. Stateless. */
public final class PageAddress {
  private PageAddress() {}

  /**
   * Prints the URL on standard output, and also on standard error if that goes elsewhere, so that a
   * user who redirects the output still sees it.
   *
   * @param isJson whether standard output is reserved for JSON, so that only standard error is used
   * @param address the URL, optionally followed by a remark
   */
  public static void tell(Console console, boolean isJson, String address) {
    String line = "watch       " + address;
    if (!isJson) {
      console.println(line);
    }
    if (isJson || !StandardOutput.takesErrors()) {
      console.people().println(line);
    }
  }
}
