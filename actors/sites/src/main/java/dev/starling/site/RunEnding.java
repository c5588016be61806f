package dev.starling.site;

import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.TestScore;
import dev.starling.federation.Verdict;
import dev.starling.saved.ModelDescription;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.event.Level;

/**
 * Evaluates the final model of a run at a site, and writes the site's results. Stateless.
 *
 * <p>The local-only baseline starts from a new model, and trains for as many steps as the site has
 * taken, or to its own plateau.
 */
final class RunEnding {
  private RunEnding() {}

  /**
   * Writes the results, and closes the run in the audit log. A fault in the evaluation costs only
   * the scores. Blocks.
   *
   * @param saved has an end
   * @param admitted supplies the site's rows, or throws
   * @return the local-only baseline; empty if none was needed
   * @throws UncheckedIOException if the disk fails; the call can be repeated
   */
  static Optional<float[]> write(
      Site site,
      SiteFaults faults,
      RunFiles.Header header,
      ModelDescription model,
      SavedRun saved,
      Supplier<AdmittedRun> admitted) {
    String runId = header.request().runId();
    SavedRun last = saved;
    SiteReport report;
    AtomicReference<float[]> alone = new AtomicReference<>();
    try {
      last = noteData(site, runId, saved, site.disk().dataHash());
      report = evaluate(site, header, last, admitted.get(), alone);
    } catch (RuntimeException | OutOfMemoryError thrown) {
      report = withoutScores(site, last, 0, faults.of(runId, header.submitter(), thrown).text());
    }
    SitePrivacy privacy = new SitePrivacy(site.policy(), site.disk().ledger(), header.describe());
    float[] theta = last.result().theta();
    last =
        last.withReport(
            report
                .withPrivacy(privacy.spent())
                .withModelSha256(theta.length == 0 ? "" : SiteRequest.digest(theta)));
    RunFiles files = new RunFiles(site.disk(), runId);
    files.writeResults(header, last, model);
    files.save(last);
    site.audit().ended(runId, last.end().name().toLowerCase(Locale.ROOT));
    site.log().info("run {} has ended: the site's results are in runs/{}", runId, runId);
    report.benefit().forEach(benefit -> logVerdict(site, runId, benefit.verdict()));
    return Optional.ofNullable(alone.get());
  }

  static void logVerdict(Site site, String runId, Verdict verdict) {
    if (verdict.isPresent()) {
      site.log()
          .atLevel(verdict.outcome() == Verdict.Outcome.HARMED ? Level.WARN : Level.INFO)
          .log("run {}: {}", runId, verdict.text("the shared model"));
    }
  }

  private static SiteReport evaluate(
      Site site,
      RunFiles.Header header,
      SavedRun saved,
      AdmittedRun admitted,
      AtomicReference<float[]> alone) {
    float[] theta = saved.result().theta();
    if (theta.length == 0) {
      return withoutScores(site, saved, admitted.rows(), "no model");
    }
    return admitted
        .training()
        .report(
            site.name(),
            header.request().start(),
            theta,
            () -> alone.updateAndGet(none -> admitted.training().localOnly(saved.progress())),
            saved.progress().steps(),
            saved.isDataChanged());
  }

  private static SiteReport withoutScores(Site site, SavedRun saved, int rows, String note) {
    return new SiteReport(
        site.name(),
        rows,
        saved.progress().steps(),
        TestScore.NONE,
        TestScore.NONE,
        saved.isDataChanged(),
        note);
  }

  /** Compares the hash of the tables with the first of the run, and records a change once. */
  static SavedRun noteData(Site site, String runId, SavedRun saved, String hash) {
    if (saved.isDataChanged() || hash.equals(saved.dataHash())) {
      return saved;
    }
    site.log().warn("run {}: train.csv or test.csv changed during the run", runId);
    site.audit()
        .record(
            "data-changed",
            runId,
            Map.of("read", saved.dataHash().lines().toList(), "other", hash.lines().toList()));
    return saved.withIsDataChanged(true);
  }
}
