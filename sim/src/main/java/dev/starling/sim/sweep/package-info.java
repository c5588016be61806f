/**
 * Running an experiment, and what it leaves: rows, tables, figures and a page.
 *
 * <p>{@link dev.starling.ops.report.experiment.ExperimentRun} writes a row as each run ends, and at
 * the end all that holds them against theory.
 */
package dev.starling.sim.sweep;
