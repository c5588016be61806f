/**
 * The subcommands of {@code starling}: one picocli class each, with its name, options and action.
 */
package dev.starling.ops.command;
