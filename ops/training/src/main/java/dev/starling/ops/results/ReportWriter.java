package dev.starling.ops.results;

import dev.starling.rundir.RunDirectory;

/**
 * Draws the plots and {@code report.html} of a finished run. The implementation is found with
 * {@link java.util.ServiceLoader}, so that a program that embeds Starling needs no charting library
 * unless it wants reports.
 */
public interface ReportWriter {
  /**
   * Writes the report into {@code directory}.
   *
   * @throws java.io.UncheckedIOException if a file cannot be written
   */
  void write(RunDirectory directory, ReportInput input);
}
