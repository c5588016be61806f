/**
 * The plots and the HTML report of a finished run, from either host.
 *
 * <p>While a run goes on, {@link dev.starling.metrics.MetricsCsv} appends {@link
 * dev.starling.metrics.MetricsRow}s. When it is over, {@link
 * dev.starling.ops.report.RunReport#write} takes a {@link dev.starling.ops.results.ReportInput} and
 * writes the rest.
 *
 * <p>Two rules hold throughout. What is not known is absent: null here, no key in the JSON, an
 * empty cell in the CSV, a dash or no row in the page; 0 means measured as 0. And every number over
 * learners keeps its {@link dev.starling.summary.Spread}. Accuracy and loss in the summary are of
 * the test part, in the rows of the validation part.
 */
package dev.starling.ops.report;
