package dev.starling.platform;

/** A feature does not work on this operating system. The message is meant for the user. */
public final class UnsupportedPlatformException extends UnsupportedOperationException {
  private static final long serialVersionUID = 1L;

  public UnsupportedPlatformException(String message) {
    super(message);
  }
}
