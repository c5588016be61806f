package dev.starling.ops.results;

import dev.starling.federation.SiteResults;
import dev.starling.rundir.RunDirectory;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Draws the plots and {@code report.html} of a finished run. The implementation is found with
 * {@link ServiceLoader}, so that a program that embeds Starling needs no charting library unless it
 * wants reports.
 */
public interface ReportWriter {
  /** Returns the writer on the class path; empty if there is none. */
  static Optional<ReportWriter> find() {
    return ServiceLoader.load(ReportWriter.class, ReportWriter.class.getClassLoader()).findFirst();
  }

  /**
   * Writes the report into {@code directory}.
   *
   * @throws java.io.UncheckedIOException if a file cannot be written
   */
  void write(RunDirectory directory, ReportInput input);

  /** Returns a site's page of a run among sites. Thread-safe. */
  String sitePage(SiteResults results);

  /** Returns the submitter's page of a run among sites. Thread-safe. */
  String submitterPage(ReleasedResults results);
}
