package dev.starling.config;

/**
 * A key that is set but has no effect.
 *
 * @param warning one line for people, with the key's place and the cause
 */
public record IdleKey(String key, String warning) {}
