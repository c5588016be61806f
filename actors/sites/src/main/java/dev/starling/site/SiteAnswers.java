package dev.starling.site;

import dev.starling.data.Digests;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SiteData;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.Benefit;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.SiteTraining;
import dev.starling.federation.TestScore;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Release;
import dev.starling.policy.SitePolicy;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Answers the questions that need the site's policy, tables or stored results, but not a run in
 * progress. Every release is in the audit log before its answer is returned. All methods block, and
 * throw if the site refuses or fails. Thread-safe.
 */
final class SiteAnswers {
  private static final String TRAIN = "train";

  private final Site site;
  private final Approvals approvals;

  /** The run id and the data hash of the last survey. */
  private volatile Map.Entry<String, String> surveyed = Map.entry("", "");

  /** The last run to which the site has consented, until that run starts. */
  private final AtomicReference<AdmittedRun> proposed = new AtomicReference<>();

  SiteAnswers(Site site) {
    this.site = site;
    approvals = new Approvals(site.disk(), site.epoch());
  }

  Answer answer(String submitter, Question.WithRequest question) {
    SiteRequest request = question.request();
    SiteRules rules = new SiteRules(site, submitter, request);
    if (question instanceof Question.Survey) {
      return survey(submitter, request, rules);
    }
    if (question instanceof Question.GetStatistics) {
      rules.requireStatistics(false);
      admit("statistics", "surveyed", submitter, request);
      SiteStatistics statistics = rules.statistics();
      return holdings(submitter, request, (int) statistics.rows(), statistics.toJson(), false);
    }
    if (question instanceof Question.Evaluate) {
      return evaluate(submitter, request, rules);
    }
    if (question instanceof Question.Outline) {
      requireOutline(submitter, request);
      return new Answer.Done();
    }
    if (question instanceof Question.GetHistograms) {
      return histograms(submitter, request, rules);
    }
    return consent(submitter, request, rules);
  }

  /** Checks an outline. Reads no table. */
  private void requireOutline(String submitter, SiteRequest outline) {
    SiteRules rules = new SiteRules(site, submitter, outline);
    SitePrivacy privacy = rules.privacy(rules.outlinedTraining());
    privacy.requireWithinBudget();
    requireApproval(TRAIN, submitter, outline);
  }

  /**
   * Checks an outline from a peer, and that the site's tables could serve the run. Nothing leaves.
   */
  void requireOffer(String submitter, SiteRequest outline) {
    requireOutline(submitter, outline);
    SiteRules rules = new SiteRules(site, submitter, outline);
    if (outline.isSchemaDeclared()) {
      rules.read(rules.schema());
    } else if (!Collections.disjoint(rules.statistics().withheld(), outline.columns())) {
      throw new RefusedException(
          PolicyRule.COLUMNS,
          "a column of the run may identify persons, and is not listed by name");
    }
  }

  private void admit(String purpose, String event, String submitter, SiteRequest request) {
    requireApproval(purpose, submitter, request);
    String requestId = Digests.sha256(SiteCodec.write(request));
    site.audit().requested(event, request.runId(), requestId, submitter);
  }

  private void requireApproval(String purpose, String submitter, SiteRequest request) {
    if (site.policy().requiresApproval()) {
      approvals.require(request.runId(), Approvals.Terms.of(submitter, purpose, request));
    }
  }

  private Answer survey(String submitter, SiteRequest request, SiteRules rules) {
    SitePrivacy privacy = rules.privacy(rules.training());
    privacy.requireWithinBudget();
    admit(TRAIN, "surveyed", submitter, request);
    surveyed = Map.entry(request.runId(), site.disk().dataHash());
    int rows;
    String statistics = "";
    if (request.isSchemaDeclared()) {
      rows = rules.read(rules.schema()).train().size();
    } else {
      SiteStatistics counted = rules.statistics();
      rows = (int) counted.rows();
      statistics = counted.toJson();
    }
    boolean withholdsLosses =
        request.hasEmbeddings()
            && !(site.policy().releases(Release.LOSSES, privacy.isPrivate())
                && SiteTraining.heldOutRows(rows, true, site.policy()) > 0
                && rules.persons() / SiteTraining.POOLED_VALIDATION_EVERY
                    >= site.policy().minCount());
    return holdings(submitter, request, privacy.statedRows(rows), statistics, withholdsLosses);
  }

  private Answer histograms(String submitter, SiteRequest request, SiteRules rules) {
    requireOutline(submitter, request);
    if (!request.hasEmbeddings()) {
      throw new RefusedException(PolicyRule.MODELS, "only the model tabular needs histograms");
    }
    if (!site.policy().releases(Release.STATISTICS, false)) {
      return new Answer.Histograms(List.of());
    }
    AgreedSchema schema = rules.schema();
    TableHistograms table = rules.binned(schema).histograms();
    List<Integer> bins = table.histograms().stream().map(each -> each.counts().length).toList();
    release(
        request, "histograms", submitter, Map.of("columns", schema.columnNames(), "bins", bins));
    return new Answer.Histograms(List.of(table));
  }

  private Answer holdings(
      String submitter, SiteRequest request, int rows, String statistics, boolean withholdsLosses) {
    release(request, "rows", submitter, Map.of("rows", rows));
    if (!statistics.isEmpty()) {
      release(request, "statistics", submitter, Map.of("content", statistics));
    }
    return new Answer.Holdings(
        rows,
        statistics,
        // An owner approves a list of sites, so no other may join later.
        site.policy().requiresApproval()
            ? request.siteNames().stream().filter(site.policy()::allowsPeer).toList()
            : site.policy().peers(),
        site.policy().minSites(),
        withholdsLosses);
  }

  private Answer evaluate(String submitter, SiteRequest request, SiteRules rules) {
    rules.requireEvaluation();
    if (request.schema().isEmpty()) {
      return new Answer.Done();
    }
    if (request.start().length == 0) {
      rules.requireSchema();
      requireApproval("evaluate", submitter, request);
      return new Answer.Done();
    }
    admit("evaluate", "evaluated", submitter, request);
    AgreedSchema schema = rules.schema();
    ModelDescription model = rules.model(schema);
    if (!FinalMix.isUsable(request.start(), model.parameters())) {
      throw new RefusedException(PolicyRule.MODELS, "the model to evaluate is not finite");
    }
    SiteData data = rules.read(schema);
    TestScore score =
        data.test().map(test -> TestScore.of(model, request.start(), test)).orElse(TestScore.NONE);
    String note = data.test().isPresent() ? "" : "no test.csv";
    SiteReport report =
        new SiteReport(site.name(), 0, 0, score, TestScore.NONE, false, note)
            .withRepeats(data.groups().repeats())
            .released(0, true, site.policy().minCount())
            .withModelSha256(SiteRequest.digest(request.start()));
    if (report.together().rows() > 0) {
      release(
          request,
          "scores",
          submitter,
          Map.of("model", model.model(), "modelSha256", report.modelSha256()));
    }
    return new Answer.Scores(report, releaseWarnings(request, submitter, data.warnings(), false));
  }

  private Answer consent(String submitter, SiteRequest request, SiteRules rules) {
    rules.outlinedTraining();
    admit(TRAIN, "proposed", submitter, request);
    AdmittedRun run = accept(submitter, request);
    proposed.set(run);
    boolean isPrivate = run.privacy().isPrivate();
    List<String> warnings = new ArrayList<>(run.warnings());
    if (site.policy().releasesFindings() && !isPrivate) {
      warnings.addAll(run.findings().aboutRows());
    }
    return new Answer.Consent(releaseWarnings(request, submitter, warnings, isPrivate));
  }

  /** Returns the run of a verified ticket. A site that was not asked before checks it now. */
  AdmittedRun admit(String submitter, SiteRequest request) {
    AdmittedRun known = proposed.getAndSet(null);
    if (known != null
        && known.submitter().equals(submitter)
        && Arrays.equals(SiteCodec.write(known.request()), SiteCodec.write(request))) {
      return known;
    }
    new SiteRules(site, submitter, request).outlinedTraining();
    requireApproval(TRAIN, submitter, request);
    return accept(submitter, request);
  }

  private AdmittedRun accept(String submitter, SiteRequest request) {
    int reading = ReadingVersion.LATEST.number();
    AdmittedRun run = AdmittedRun.of(site, submitter, request, site.seeds().getAsLong(), reading);
    run.accept(site);
    return run;
  }

  /** Returns the hash of the tables when the site first read them for a run. */
  String firstDataHash(AdmittedRun run) {
    Map.Entry<String, String> survey = surveyed;
    return survey.getKey().equals(run.request().runId()) ? survey.getValue() : run.dataHash();
  }

  /**
   * Returns the results of a run that has ended. The policy that applies is the present one, which
   * may be stricter than it was during the run.
   */
  Answer outcome(RunFiles.Header header, SavedRun saved) {
    SitePolicy policy = site.policy();
    SiteRequest request = header.request();
    String submitter = header.submitter();
    RunDescription run = header.describe();
    SitePrivacy privacy = new SitePrivacy(policy, site.disk().ledger(), run);
    boolean isPrivate = privacy.isPrivate();
    FinalMix mean = releasable(saved.result(), run);
    SiteReport own = saved.report();
    boolean releasesScores =
        mean.isReleased()
            && own.steps() >= policy.minSteps()
            && (policy.releasesEvaluation() || !Arrays.equals(mean.theta(), request.start()))
            && policy.releases(Release.SCORES, isPrivate);
    SiteReport report =
        (isPrivate ? own.underPrivacy(policy.releases(Release.WARNINGS, true)) : own)
            .released(privacy.statedRowsSoFar(own.trainRows()), releasesScores, policy.minCount())
            .withModelSha256(mean.isReleased() ? own.modelSha256() : "");
    if (releasesScores && !isPrivate) {
      int minRows = own.minRows(policy.minCount());
      report =
          report.withBenefit(
              own.benefit().stream()
                  .flatMap(each -> each.released(policy, minRows).stream())
                  .toList());
    }
    for (Benefit benefit : report.benefit()) {
      if (benefit.start().rows() > 0) {
        release(
            request,
            "scores",
            submitter,
            Map.of("modelSha256", SiteRequest.digest(request.start())));
      }
      if (benefit.verdict().isPresent()) {
        release(
            request, "verdict", submitter, Map.of("outcome", benefit.verdict().outcome().label()));
      }
    }
    if (report.trainRows() > 0) {
      release(request, "rows", submitter, Map.of("rows", report.trainRows()));
    }
    if (mean.isReleased()) {
      release(request, "model", submitter, Map.of("mixed", mean.sites()));
    }
    if (report.together().rows() > 0) {
      release(request, "scores", submitter, Map.of());
    }
    List<PooledCurve> curve =
        policy.releases(Release.LOSSES, isPrivate) ? saved.curve() : List.of();
    if (!curve.isEmpty()) {
      release(request, "losses", submitter, Map.of());
    }
    if (report.isDataChanged()) {
      release(request, "warnings", submitter, Map.of("content", List.of(), "dataChanged", true));
    }
    List<String> warnings =
        new ArrayList<>(releaseWarnings(request, submitter, saved.warnings(), isPrivate));
    if (isModelFileDamaged(request.runId(), saved.result())) {
      String damage =
          "its own copy runs/%s/model.npy is damaged: replace it with the fetched model"
              .formatted(request.runId());
      site.log().error("site {}: {}", site.name(), damage);
      warnings.add(damage);
    }
    return new Answer.Outcome(
        report,
        run.model(),
        request.schema(),
        mean,
        saved.endCause(),
        warnings,
        saved.sites(),
        request.rowsBySite(),
        request.embeddings(),
        curve);
  }

  private boolean isModelFileDamaged(String runId, FinalMix result) {
    try {
      return !new RunFiles(site.disk(), runId).matchesModelFile(result);
    } catch (UncheckedIOException unreadable) {
      site.log().error("run {}: {}", runId, unreadable.getMessage());
      return true;
    }
  }

  private FinalMix releasable(FinalMix mean, RunDescription run) {
    if (!mean.isReleased()) {
      return FinalMix.withholding(mean.withheld());
    }
    if (mean.sites().size() < site.policy().minSites()) {
      return FinalMix.withholding(
          "rule min-sites: the site now requires more sites behind a model");
    }
    return site.policy().budget().isPresent() && !run.privacy().isEnabled()
        ? FinalMix.withholding("rule privacy.budget: the site now releases only models of DP-SGD")
        : mean;
  }

  private List<String> releaseWarnings(
      SiteRequest request, String submitter, List<String> warnings, boolean isPrivate) {
    if (warnings.isEmpty() || !site.policy().releases(Release.WARNINGS, isPrivate)) {
      return List.of();
    }
    release(request, "warnings", submitter, Map.of("content", warnings));
    return warnings;
  }

  private void release(SiteRequest request, String what, String to, Map<String, ?> details) {
    site.audit().released(request.runId(), what, List.of(to), details);
  }
}
