/**
 * Simulated training runs for experiments. {@link dev.starling.sim.trial.VirtualTrials} executes
 * them in virtual time, probes sample them on the staleness measurement grid, and each metric is
 * paired with its theoretical prediction where one exists.
 */
package dev.starling.sim.trial;
