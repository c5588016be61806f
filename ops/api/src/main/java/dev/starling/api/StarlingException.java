package dev.starling.api;

import java.util.concurrent.CompletionException;

/**
 * An operation failed for a reason other than invalid arguments. The message is a single line. A
 * standalone node gives the whole message, while a node of a cluster keeps the details in its log.
 */
public final class StarlingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param cause null if the failure is known only as text
   */
  StarlingException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Converts any internal failure to the exception that API callers see. */
  static StarlingException of(Throwable fault) {
    if (fault instanceof StarlingException known) {
      return known;
    }
    if (fault instanceof CompletionException wrapped && wrapped.getCause() != null) {
      return of(wrapped.getCause());
    }
    String line = fault instanceof Error ? null : fault.getMessage();
    return new StarlingException(line == null ? fault.toString() : line, fault);
  }
}
