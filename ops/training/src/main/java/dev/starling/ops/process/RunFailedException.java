package dev.starling.ops.process;

/** A run broke off; the message is one line for the user. */
public class RunFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode code;

  /**
   * @param cause null when all that is known was said in words
   */
  public RunFailedException(String message, Throwable cause) {
    this(message, cause, ExitCode.FAILED);
  }

  /**
   * @param cause null when all that is known was said in words
   * @param code with which the process is to end
   */
  public RunFailedException(String message, Throwable cause, ExitCode code) {
    super(message, cause);
    this.code = code;
  }

  /** With which the process is to end. */
  public ExitCode code() {
    return code;
  }
}
