package dev.starling.config;

/**
 * A configuration that cannot be used, told in one line: where it stands, what is wrong, and what
 * would be right. It is for people: a command line prints the message and no stack trace.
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
