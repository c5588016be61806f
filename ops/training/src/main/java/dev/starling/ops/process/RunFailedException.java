package dev.starling.ops.process;

/** Signals that a run was aborted; the message is one user-facing line. */
public class RunFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode code;

  /**
   * @param cause null if there is no underlying exception
   */
  public RunFailedException(String message, Throwable cause) {
    this(message, cause, ExitCode.FAILED);
  }

  /**
   * @param cause null if there is no underlying exception
   * @param code the exit code of the process
   */
  public RunFailedException(String message, Throwable cause, ExitCode code) {
    super(message, cause);
    this.code = code;
  }

  public ExitCode code() {
    return code;
  }
}
