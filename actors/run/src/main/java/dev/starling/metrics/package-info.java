/**
 * The time series of a run: the rows and columns of {@code metrics.csv}, its reader and writer, and
 * the analysis of how staleness settles after a change. Both hosts produce these rows.
 */
package dev.starling.metrics;
