/**
 * What a run is asked to do: its configuration, from a file and the command line, checked as a
 * whole.
 *
 * <p>{@link dev.starling.config.RunConfig} reads a run's HOCON file and the overrides of the
 * command line into a {@link dev.starling.run.RunDescription}. The keys, their defaults and what
 * they mean stand in {@code starling-run.conf} and nowhere else. What is wrong is told in one line:
 * the file and line, the key, the value, and what would be right.
 */
package dev.starling.config;
