package dev.starling.site;

import dev.starling.data.DataSet;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SiteData;
import dev.starling.federation.RareCategories;
import dev.starling.federation.SiteFindings;
import dev.starling.federation.SiteHoldOut;
import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.SiteTraining;
import dev.starling.keys.Keys;
import dev.starling.policy.Release;
import dev.starling.policy.RunCheck;
import dev.starling.policy.SitePolicy;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import dev.starling.saved.ModelDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A complete request that has passed a site's policy, with the site's rows in memory. Thread-safe.
 *
 * @param privacy the state of the site's ledger
 * @param rows the exact number of training rows
 * @param warnings about the columns and about δ; not all may leave the site
 * @param dataHash of the tables when they were read
 * @param splitSeed has drawn the validation rows
 * @param releasesLosses whether the site has validation rows, and may tell its losses on them
 * @param validatesStart whether that includes the loss of the start model
 */
record AdmittedRun(
    String submitter,
    SiteRequest request,
    RunDescription run,
    AgreedSchema schema,
    SiteTraining training,
    SitePrivacy privacy,
    int rows,
    List<String> warnings,
    SiteFindings findings,
    String dataHash,
    long splitSeed,
    boolean releasesLosses,
    boolean validatesStart) {
  /** Checks a request against the policy, and reads the tables. Blocks. */
  static AdmittedRun of(
      Site site, String submitter, SiteRequest request, long splitSeed, int reading) {
    SitePolicy policy = site.policy();
    SiteRules rules = new SiteRules(site, submitter, request);
    RunDescription run = rules.outlinedTraining();
    AgreedSchema schema = rules.schema();
    ModelDescription model = rules.model(schema);
    String dataHash = site.disk().dataHash();
    SiteData data = rules.read(schema);
    int rows = data.train().size();
    SitePrivacy privacy = rules.privacy(run);
    boolean isPrivate = privacy.isPrivate();
    DataSet train = data.train();
    if (!model.embeddings().isEmpty()) {
      train = rules.binned(schema).rows();
    } else if (!isPrivate) {
      train = RareCategories.hide(train, schema.data(), data.minCount(policy.minCount()));
    }
    boolean releasesLosses = !isPrivate && policy.releases(Release.LOSSES, false);
    SiteTraining training =
        new SiteTraining(
            run,
            model,
            train,
            new SiteHoldOut(
                SiteTraining.validationRows(run, rows, policy, releasesLosses),
                policy.minCount(),
                splitSeed,
                reading,
                data),
            site.seeds(),
            privacy.plan(rows));
    if (request.keys().containsKey(Keys.HOLDOUT_BY.name())) {
      // The submitter could choose a column that leaves single rows to train on.
      new RunCheck(policy).requireRows(training.trainedRows(), 1);
    }
    // Loads the native libraries now. At the start, that would make this site late for the run.
    RunAssembly assembly = training.assembly(request.start());
    try (Workspace workspace = assembly.newWorkspace()) {
      assembly.newLearner(0, 0, workspace).close();
    }
    List<String> warnings = new ArrayList<>(data.warnings());
    run.privacy().weakDeltaWarning(rows).ifPresent(warnings::add);
    return new AdmittedRun(
        submitter,
        request,
        run,
        schema,
        training,
        privacy,
        rows,
        List.copyOf(warnings),
        training.findings(),
        dataHash,
        splitSeed,
        releasesLosses && training.isValidated(),
        policy.releasesEvaluation()
            && request.start().length > 0
            && training.canValidate(request.start()));
  }

  /** Records the site's consent. */
  void accept(Site site) {
    site.audit()
        .accepted(
            request.runId(),
            submitter,
            Map.of(
                "target", schema.data().target().name(),
                "columns", schema.columnNames(),
                "model", run.model(),
                "sites", request.siteNames(),
                "joiners", request.joiners(),
                "rows", rows,
                "sha256", dataHash.lines().toList()));
    Stream.concat(warnings.stream(), findings.all().stream())
        .forEach(warning -> site.log().warn("run {}: {}", request.runId(), warning));
  }
}
