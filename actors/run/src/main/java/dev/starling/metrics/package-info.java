/**
 * The time series of a run, for both hosts: {@link dev.starling.metrics.ReportAggregator}
 * aggregates the nodes' reports, and {@link dev.starling.metrics.MetricsColumn} derives the rows of
 * {@code metrics.csv} from the result.
 */
package dev.starling.metrics;
