package dev.starling.kryo;

/**
 * The bytes are not a valid message of this version: they are truncated or corrupt, have an unknown
 * id, or were rejected by the record's constructor. Any underlying cause is preserved. The whole
 * message is dropped.
 */
public final class MalformedMessageException extends RuntimeException {

  MalformedMessageException(String message) {
    super(message);
  }

  MalformedMessageException(String message, Throwable cause) {
    super(message, cause);
  }
}
