package dev.starling.config;

import dev.starling.keys.Key;
import dev.starling.run.RunDescription;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives the simulator access to its keys. Their ranges are checked only when a simulation reads
 * them, because a real-time run ignores these keys with a warning. Immutable.
 */
public final class VirtualConfig {
  private final Settings settings;

  VirtualConfig(Settings settings) {
    this.settings = settings;
  }

  /**
   * Returns a key's value.
   *
   * @throws RunConfigException if it is out of range
   */
  public <T> T get(Key<T> key) {
    return settings.get(key);
  }

  /**
   * Builds an object from several keys.
   *
   * @throws RunConfigException if {@code factory} rejects a value; a message that begins with a
   *     key's name is prefixed with that key's "FILE:LINE: "
   */
  public <T> T make(Supplier<T> factory) {
    return settings.checked(factory);
  }

  /** Parses one key's text, and prefixes the parser's error with the key and its place. */
  public <T> T parse(Key<String> key, Function<String, T> parser) {
    String text = get(key);
    return settings.checked(key.name(), () -> parser.apply(text));
  }

  /** Rejects node-local data, which a simulation does not have. */
  public void requireSharedData(RunDescription run) {
    RunConfig.requireShared(run, settings);
  }
}
