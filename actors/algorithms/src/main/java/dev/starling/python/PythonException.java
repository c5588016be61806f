package dev.starling.python;

/** An exception in Python, with its traceback as the message, or the end of a worker process. */
public final class PythonException extends RuntimeException {
  public PythonException(String message, Throwable cause) {
    // Java's frames would only bury Python's.
    super(message, cause, true, false);
  }

  /** Omits the class name, because errors of nodes and lanes reach the user in this form. */
  @Override
  @SuppressWarnings("OverrideThrowableToString")
  public String toString() {
    return getMessage();
  }
}
