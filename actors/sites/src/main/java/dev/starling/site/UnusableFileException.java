package dev.starling.site;

import dev.starling.federation.SiteFault;

/** Says that one of a site's own files cannot be used. The message quotes none of its content. */
final class UnusableFileException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /** The kind of {@link SiteFault}. */
  final String kind;

  private UnusableFileException(String kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /**
   * @param cause may be null
   */
  static UnusableFileException damaged(String file, String problem, Throwable cause) {
    return new UnusableFileException(
        SiteFault.DAMAGED,
        "%s is damaged: %s; the site's owner can restore it from a backup".formatted(file, problem),
        cause);
  }

  static UnusableFileException ofFormat(String file, int found, int known) {
    return new UnusableFileException(
        SiteFault.UNKNOWN_FORMAT,
        "%s has format %d, and this Starling reads format %d: upgrade the site"
            .formatted(file, found, known),
        null);
  }
}
