package dev.starling.ops.options;

import dev.starling.python.StoredCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The option with which a user opts in to {@link StoredCode}. */
public final class TrustOption {
  private static final String NAME = "--trust-code";

  @Option(
      names = NAME,
      description = "Runs the Python code that a saved model or a stored run names.")
  boolean trustsCode;

  /** Sets the choice for this JVM, also for a command that lacks the option. */
  public static void apply(ParseResult command) {
    boolean isGiven = command.matchedOptionValue(NAME, false);
    System.setProperty(StoredCode.PROPERTY, Boolean.toString(isGiven));
  }
}
