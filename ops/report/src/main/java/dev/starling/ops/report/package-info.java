/**
 * The plots and the HTML report of a finished run, in real or virtual time.
 *
 * <p>During a run, {@link dev.starling.metrics.MetricsCsv} appends {@link
 * dev.starling.metrics.MetricsRow}s. Afterwards, {@link dev.starling.ops.report.RunReport#write}
 * renders the plots and the report from a {@link dev.starling.ops.results.ReportInput}.
 *
 * <p>Two rules hold throughout. First, an unknown value is absent: null in Java, no key in JSON, an
 * empty cell in CSV, and a dash or no row in HTML; 0 always means a measured 0. Second, every
 * aggregate over learners keeps its {@link dev.starling.summary.Spread}. Accuracy and loss are
 * measured on the test set in the summary, and on the validation set in the rows.
 */
package dev.starling.ops.report;
