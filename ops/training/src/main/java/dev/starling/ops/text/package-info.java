/** A run's summary in words: the small table that a command prints at its end. */
package dev.starling.ops.text;
