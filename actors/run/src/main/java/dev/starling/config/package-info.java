/**
 * Reads and validates the configuration of a run.
 *
 * <p>{@link dev.starling.config.RunConfig} turns a HOCON file and command-line overrides into a
 * {@link dev.starling.run.RunDescription}. {@link dev.starling.keys.Keys} declares the keys. An
 * error is one line with the file and line, the key, the value, and a valid alternative.
 *
 * <p>{@code Resolver} derives each value that the user leaves open by the one {@code Rule} of its
 * key. {@link dev.starling.stored.RunMigration} translates the keys of earlier releases.
 */
package dev.starling.config;
