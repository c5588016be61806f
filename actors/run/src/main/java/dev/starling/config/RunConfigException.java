package dev.starling.config;

/**
 * Reports an invalid configuration in one line: the location, the problem, and a valid alternative.
 * The command line prints the message without a stack trace.
 */
public final class RunConfigException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public RunConfigException(String message) {
    super(message);
  }

  public RunConfigException(String message, Throwable cause) {
    super(message, cause);
  }
}
