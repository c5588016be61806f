package dev.starling.config;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A value that Starling chose for a key.
 *
 * @param value as a user would type it after {@code --set}
 * @param isAnnounced whether another key selected the value, or the controller is off; the run then
 *     says so at its start
 */
public record DerivedValue(String key, String value, String reason, boolean isAnnounced) {
  private static final String AUTO = "auto: ";
  private static final String NOTE = "note: ";

  /** Returns the comment for {@code config.conf}, without the comment sign. */
  String comment() {
    return (isAnnounced ? NOTE : AUTO) + reason;
  }

  /** Reads a {@link #comment}; empty for any other text. */
  static Optional<DerivedValue> ofComment(String key, String value, String comment) {
    String text = comment.strip();
    return Stream.of(AUTO, NOTE)
        .filter(text::startsWith)
        .findFirst()
        .map(
            kind -> new DerivedValue(key, value, text.substring(kind.length()), kind.equals(NOTE)));
  }

  @Override
  public String toString() {
    return key + " = " + value + ": " + reason;
  }
}
