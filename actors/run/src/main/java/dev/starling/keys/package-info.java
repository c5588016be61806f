/**
 * The declaration of every configuration key: name, type, default, range and help text.
 *
 * <p>{@link dev.starling.keys.Keys} is the single source for the defaults, the range checks, {@code
 * starling config}, the help of the command-line options and {@code docs/configuration.md}. Package
 * {@code config} reads the values. An algorithm declares its own hyperparameters as {@link
 * dev.starling.algorithm.Setting}s.
 */
package dev.starling.keys;
