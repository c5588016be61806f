package dev.starling.cluster.site;

import java.io.IOException;

/** Says that the policy of one of two sites forbids a link between them. */
final class ExcludedException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * @param message one line for the site's owner, with a remedy
   */
  ExcludedException(String message) {
    super(message);
  }
}
