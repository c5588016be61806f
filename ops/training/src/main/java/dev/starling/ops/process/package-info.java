/** Process-level concerns: exit codes, error reporting, signals, logging, memory and versions. */
package dev.starling.ops.process;
