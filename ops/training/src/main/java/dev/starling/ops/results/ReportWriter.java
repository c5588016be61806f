package dev.starling.ops.results;

import dev.starling.federation.SiteResults;
import dev.starling.platform.Daemons;
import dev.starling.rundir.RunDirectory;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;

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
   * Finds the writer and {@linkplain #warmUp warms it up} on a thread of its own, while the caller
   * does other work.
   */
  static CompletableFuture<Optional<ReportWriter>> findInBackground() {
    return CompletableFuture.supplyAsync(
        () -> {
          Optional<ReportWriter> writer = find();
          writer.ifPresent(ReportWriter::warmUp);
          return writer;
        },
        work -> Daemons.start("report-warm-up", work));
  }

  /** Loads the fonts and classes that the first plot would otherwise wait for. */
  default void warmUp() {}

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
