/**
 * Reads and validates the configuration of a run.
 *
 * <p>{@link dev.starling.config.RunConfig} turns a HOCON file and command-line overrides into a
 * {@link dev.starling.run.RunDescription}. {@link dev.starling.keys.Keys} declares the keys. An
 * error is one line with the file and line, the key, the value, and a valid alternative.
 */
package dev.starling.config;
