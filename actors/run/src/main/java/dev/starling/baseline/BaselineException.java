package dev.starling.baseline;

/** The bounds could not be computed; the message says which, the cause why. */
public final class BaselineException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BaselineException(String message, Throwable cause) {
    super(message, cause);
  }
}
