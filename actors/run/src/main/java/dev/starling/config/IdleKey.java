package dev.starling.config;

/**
 * A setting that has no effect, as a whole or in part.
 *
 * @param key the name of the key or option
 * @param isWhole false if another part of the value has an effect
 * @param warning one line with the setting, the cause, and the key that works instead if there is
 *     one
 */
public record IdleKey(String key, boolean isWhole, String warning) {
  /** Returns a setting whose whole value has no effect. */
  public static IdleKey of(String key, String value, String cause) {
    return new IdleKey(key, true, "%s = %s has no effect: %s".formatted(key, value, cause));
  }

  /** Returns a setting of whose value only {@code part} has no effect. */
  static IdleKey ofPart(String key, String value, String part, String cause) {
    return new IdleKey(
        key, false, "in %s = %s, %s has no effect: %s".formatted(key, value, part, cause));
  }

  /** Returns a copy whose warning begins with the place of the setting, such as "FILE:LINE: ". */
  public IdleKey at(String place) {
    return new IdleKey(key, isWhole, place + warning);
  }
}
