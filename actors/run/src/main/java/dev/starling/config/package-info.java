/**
 * What a run is asked to do: its configuration, from a file and the command line, checked as a
 * whole.
 *
 * <p>{@link dev.starling.config.RunConfig} reads a run's HOCON file and the overrides of the
 * command line into a {@link dev.starling.run.RunDescription}. {@link dev.starling.keys.Keys}
 * declares the keys. What is wrong is told in one line: the file and line, the key, the value, and
 * what would be right.
 */
package dev.starling.config;
