package dev.starling.baseline;

/**
 * Thrown if a baseline could not be computed. The message names the baseline; the cause gives the
 * reason.
 */
public final class BaselineException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BaselineException(String message, Throwable cause) {
    super(message, cause);
  }
}
