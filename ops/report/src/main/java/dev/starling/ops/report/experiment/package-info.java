/** Runs an experiment, and writes its results, plots and reports to a directory. */
package dev.starling.ops.report.experiment;
