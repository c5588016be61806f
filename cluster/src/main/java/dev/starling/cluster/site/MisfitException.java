package dev.starling.cluster.site;

import java.io.IOException;

/** Says that the other end of a connection answers, but cannot work with this one. */
final class MisfitException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * @param message one line for the user, with a remedy
   */
  MisfitException(String message, Throwable cause) {
    super(message, cause);
  }
}
