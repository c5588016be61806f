package dev.starling.site;

import dev.starling.data.DataSet;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SiteData;
import dev.starling.federation.RareCategories;
import dev.starling.federation.SiteHoldOut;
import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.SiteTraining;
import dev.starling.policy.Release;
import dev.starling.policy.SitePolicy;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import dev.starling.saved.ModelDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A complete request that has passed a site's policy, with the site's rows in memory. Thread-safe.
 *
 * @param privacy the state of the site's ledger
 * @param rows the exact number of training rows
 * @param warnings about the columns and about δ; not all may leave the site
 * @param dataHash of the tables when they were read
 * @param splitSeed has drawn the validation rows
 * @param releasesLosses whether the site has validation rows, and may tell its losses on them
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
    String dataHash,
    long splitSeed,
    boolean releasesLosses) {
  /** Checks a request against the policy, and reads the tables. Blocks. */
  static AdmittedRun of(Site site, String submitter, SiteRequest request, long splitSeed) {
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
      train = RareCategories.hide(train, schema.data(), policy.minCount());
    }
    boolean releasesLosses = !isPrivate && policy.releases(Release.LOSSES, false);
    SiteTraining training =
        new SiteTraining(
            run,
            model,
            new SiteData(train, data.test(), data.warnings(), data.notes()),
            new SiteHoldOut(
                SiteTraining.validationRows(run, rows, policy, releasesLosses),
                policy.minCount(),
                splitSeed,
                data.train()),
            site.seeds(),
            privacy.plan(rows));
    training.privateWarnings().forEach(line -> site.log().warn("run {}: {}", run.id(), line));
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
        dataHash,
        splitSeed,
        releasesLosses && training.isValidated());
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
    warnings.forEach(warning -> site.log().warn("run {}: {}", request.runId(), warning));
  }
}
