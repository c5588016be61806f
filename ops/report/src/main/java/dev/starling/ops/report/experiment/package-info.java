/** Runs an experiment into a directory, and draws its plots and pages. */
package dev.starling.ops.report.experiment;
