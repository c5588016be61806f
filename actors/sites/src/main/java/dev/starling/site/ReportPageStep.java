package dev.starling.site;

import dev.starling.data.DataSet;
import dev.starling.data.schema.SchemaJson;
import dev.starling.federation.SiteResults;
import java.util.Optional;

/**
 * Writes a site's {@code report.html}, after a run has ended. Stateless.
 *
 * <p>A page that cannot be written causes only a warning. The site tries again at its next start,
 * for its latest run.
 */
final class ReportPageStep {
  private ReportPageStep() {}

  /**
   * Writes the page if it is missing or outdated. A fault costs only the page. Blocks.
   *
   * @param localOnly the baseline that the site has scored; empty if that is no longer in memory
   */
  static void take(Site site, RunFiles files, Optional<float[]> localOnly, boolean isOutdated) {
    try {
      if (isOutdated || !files.hasPage()) {
        files
            .state()
            .filter(saved -> saved.end() != SavedRun.End.NONE)
            .ifPresent(saved -> files.writePage(results(site, files, saved, localOnly)));
        if (files.hasPage()) {
          site.log()
              .info("run {}: the report is runs/{}/report.html", files.runId(), files.runId());
        }
      }
    } catch (RuntimeException | Error fault) {
      site.log().warn("run {}: no report.html: {}", files.runId(), fault.toString());
    }
  }

  private static SiteResults results(
      Site site, RunFiles files, SavedRun saved, Optional<float[]> localOnly) {
    RunFiles.Header header = files.header().orElseThrow();
    // Figures of other rows would contradict the recorded scores.
    Optional<DataSet> test =
        saved.report().together().rows() > 0 && site.disk().dataHash().equals(saved.dataHash())
            ? site.disk().tables().read(SchemaJson.read(header.request().schema())).test()
            : Optional.empty();
    return new SiteResults(
        files.runId(),
        header.submitter(),
        header.describeModel(site.version()),
        saved.end() == SavedRun.End.FINISHED,
        saved.result().sites(),
        saved.result().withheld(),
        saved.report(),
        saved.warningsAndFindings(),
        saved.curve().stream().findFirst(),
        test,
        new SiteResults.Models(
            saved.result().theta(),
            localOnly.orElse(new float[0]),
            files.personal().orElse(new float[0]),
            header.request().start()));
  }
}
