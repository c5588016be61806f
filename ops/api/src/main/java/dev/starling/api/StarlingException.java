package dev.starling.api;

import java.util.concurrent.CompletionException;

/**
 * Something could not be done, for a reason outside of the call; the message says it in one line.
 */
public final class StarlingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param cause null when all that is known was said in words
   */
  StarlingException(String message, Throwable cause) {
    super(message, cause);
  }

  /** What {@code fault}, which may come from any part of Starling, is to other programs. */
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
