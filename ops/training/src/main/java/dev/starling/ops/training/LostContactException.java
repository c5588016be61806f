package dev.starling.ops.training;

import dev.starling.ops.process.RunFailedException;

/**
 * Signals that this process no longer follows a run, which may still continue. The message is one
 * line.
 */
final class LostContactException extends RunFailedException {
  private static final long serialVersionUID = 1L;

  private final boolean isFollowed;

  private LostContactException(String message, boolean isFollowed, Throwable cause) {
    super(message, cause);
    this.isFollowed = isFollowed;
  }

  /**
   * Creates the exception for a timeout after {@code seconds} without events.
   *
   * @param cause null if unknown
   */
  static LostContactException ofSilent(long seconds, Throwable cause) {
    return new LostContactException(
        "no response from the run for " + seconds + " s: giving up", false, cause);
  }

  /**
   * Creates the exception for a run that another process has reattached to.
   *
   * @param cause null if unknown
   */
  static LostContactException ofSuperseded(Throwable cause) {
    return new LostContactException(
        "another process has attached to the run and will write its results", true, cause);
  }

  /** Returns whether another process follows the run. */
  boolean isFollowed() {
    return isFollowed;
  }
}
