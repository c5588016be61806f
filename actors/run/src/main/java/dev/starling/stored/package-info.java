/**
 * Opens the runs and experiments of earlier releases. {@link dev.starling.stored.RunMigration}
 * translates a stored configuration into today's keys, and {@link dev.starling.stored.Releases}
 * tells which release wrote a result. Code outside this package does not ask how old a run is.
 */
package dev.starling.stored;
