/**
 * Execution of parameter sweeps, and their results: per-run rows, summaries, tables and rankings.
 *
 * <p>{@link dev.starling.ops.report.experiment.ExperimentRun} writes a row as each run finishes,
 * and at the end the outputs that compare the rows with theory.
 */
package dev.starling.sim.sweep;
