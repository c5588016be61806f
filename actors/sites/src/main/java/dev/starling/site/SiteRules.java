package dev.starling.site;

import dev.starling.config.SiteConfig;
import dev.starling.data.ColumnList;
import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SiteColumns;
import dev.starling.data.schema.SiteData;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.BinnedTable;
import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteRequest;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.ModelTraits;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.policy.RunCheck;
import dev.starling.policy.RunKeys;
import dev.starling.policy.SitePolicy;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Applies a site's policy to one request. The keys are checked before any of them is interpreted.
 * Every check throws {@link RefusedException}. Thread-safe.
 */
final class SiteRules {
  static final String SCHEMA_FILE = "schema.json";

  private final Site site;
  private final SitePolicy policy;
  private final RunCheck check;
  private final SiteRequest request;
  private final Map<String, String> keys;

  /** Checks what every kind of request must meet. */
  SiteRules(Site site, String submitter, SiteRequest request) {
    this.site = site;
    this.request = request;
    policy = site.policy();
    check = new RunCheck(policy);
    requireSubmitter(policy, submitter);
    RunCheck.requireRunId(request.runId());
    site.audit().requireNotEnded(request.runId());
    keys = new TreeMap<>(check.admitKeys(request.keys()));
    check.requireSealed(request.isSealed());
    check.requireHoldOutColumn(
        HoldOutColumn.parse(keys.getOrDefault(Keys.HOLDOUT_BY.name(), "")).name());
  }

  static void requireSubmitter(SitePolicy policy, String submitter) {
    if (!policy.allowsSubmitter(submitter)) {
      throw new RefusedException(
          PolicyRule.SUBMITTERS, "this site accepts no runs from " + submitter);
    }
  }

  /** Checks a run as far as a survey describes it, and returns the run. */
  RunDescription training() {
    check.requireSites(Set.copyOf(request.siteNames()).size());
    if (request.sites().size() > SiteRequest.MAX_SITES) {
      throw new RefusedException(
          PolicyRule.RUN_KEYS,
          "a run starts with at most %d sites, not %d: choose some with --only-sites"
              .formatted(SiteRequest.MAX_SITES, request.sites().size()));
    }
    if (request.waitSeconds() < SiteRequest.MIN_WAIT_SECONDS
        || request.waitSeconds() > SiteRequest.MAX_WAIT_SECONDS) {
      throw new RefusedException(
          PolicyRule.RUN_KEYS,
          "a run waits for %d to %d s"
              .formatted(SiteRequest.MIN_WAIT_SECONDS, SiteRequest.MAX_WAIT_SECONDS));
    }
    Map<String, String> all = new TreeMap<>(keys);
    if (request.schema().isEmpty()) {
      // The default model depends on the schema, and is checked with the outline. Its stand-in is
      // never tabular, which has other defaults.
      String standIn =
          policy.models().stream()
              .filter(model -> !ModelTraits.of(model).embedsColumns())
              .findFirst()
              .orElse("linear");
      all.putIfAbsent(Keys.MODEL.name(), standIn.replaceFirst("^mlp$", "mlp:1"));
    }
    RunDescription run = request.describe(all);
    check.requireTraining(run);
    check.requirePrivacy(run.privacy().epsilon(), run.privacy().delta());
    if (!request.isSchemaDeclared()) {
      requireStatistics(run.privacy().isEnabled());
    }
    return run;
  }

  /** Checks a run as far as its outline describes it, and returns the run. */
  RunDescription outlinedTraining() {
    RunDescription run = training();
    List<String> names = request.siteNames();
    if (!request.admits(site.name()) || Set.copyOf(names).size() < names.size()) {
      throw new RefusedException(
          PolicyRule.PEERS, "the run must list each site once, and admit this one");
    }
    check.requirePeers(names, site.name());
    check.requirePeers(request.joiners(), site.name());
    check.requireQuorum(request.quorum());
    if (request.isSchemaDeclared()) {
      requireSchema();
    } else {
      check.requireColumns(keys.getOrDefault(Keys.TARGET.name(), ""), request.columns());
    }
    return run;
  }

  /** Checks that the site may release the statistics of its columns. */
  void requireStatistics(boolean isPrivateRun) {
    check.requireStatistics(isPrivateRun);
    if (site.disk().schema().isPresent()) {
      throw new RefusedException(
          PolicyRule.PRIVACY_SCHEMA,
          "this site accepts only the schema in its directory: pass it with --schema");
    }
  }

  void requireEvaluation() {
    check.requireEvaluation();
    check.requireModel(keys.getOrDefault(Keys.MODEL.name(), ""));
  }

  SitePrivacy privacy(RunDescription run) {
    return new SitePrivacy(policy, site.disk().ledger(), run);
  }

  /** Computes the statistics of the columns that both the request and the policy include. */
  SiteStatistics statistics() {
    String target = keys.getOrDefault(Keys.TARGET.name(), "");
    check.requireColumns(target, List.of());
    SiteStatistics statistics =
        site.disk()
            .tables()
            .statistics(target, columns(site, request), names(site, request, Keys.CATEGORICAL));
    check.requireRows(Math.toIntExact(statistics.rows()), 1);
    return statistics;
  }

  /** Returns the number of persons in the training table, which must not leave the site. */
  int persons() {
    return site.disk().tables().persons(columns(site, request));
  }

  /** Returns the use that a run may make of the columns, also after it has ended. */
  static SiteColumns columns(Site site, SiteRequest request) {
    SitePolicy policy = site.policy();
    Set<String> without = names(site, request, Keys.WITHOUT);
    Map<String, String> keys = RunKeys.ofStored(request.keys());
    return new SiteColumns(
        name -> !request.isSchemaDeclared() && policy.allowsColumn(name) && !without.contains(name),
        policy::lists,
        // A refusal that depends on the rows is not charged, and DP-SGD holds out none.
        policy.budget().isPresent() ? "" : keys.getOrDefault(Keys.HOLDOUT_BY.name(), ""),
        policy.minCount());
  }

  /** Resolves a list against the allowed columns alone, so that it reveals no other name. */
  private static Set<String> names(Site site, SiteRequest request, Key<?> key) {
    List<String> items = ColumnList.parse(request.keys().getOrDefault(key.name(), "").strip());
    if (items.isEmpty()) {
      return Set.of();
    }
    List<String> allowed =
        site.disk().tables().columns().stream().filter(site.policy()::allowsColumn).toList();
    return Set.copyOf(ColumnList.resolve(items, allowed));
  }

  /** Returns the request's schema, if the policy allows its columns. */
  AgreedSchema schema() {
    return schema(policy.budget().isPresent());
  }

  /** Checks the request's schema like {@link #schema()}, but does not make it the site's own. */
  void requireSchema() {
    schema(false);
  }

  private AgreedSchema schema(boolean pinsFirst) {
    AgreedSchema schema = SchemaJson.read(request.schema());
    check.requireColumns(schema.data().target().name(), schema.columnNames());
    return pinned(site.disk(), schema, pinsFirst);
  }

  /**
   * Holds a site to the schema in its directory. Whether a table fits a schema is told without
   * noise, so a submitter who could vary the classes would learn the values of a column for free.
   * Must precede any reading of the tables.
   *
   * @param pinsFirst whether a site without a schema keeps {@code asked} as its own
   * @return the site's schema, whose ranges decide the warnings whatever ranges were asked for
   */
  static synchronized AgreedSchema pinned(SiteDisk disk, AgreedSchema asked, boolean pinsFirst) {
    if (pinsFirst && disk.schema().isEmpty()) {
      disk.write(SCHEMA_FILE, SchemaJson.write(asked).getBytes(StandardCharsets.UTF_8));
    }
    AgreedSchema pinned = disk.schema().orElse(asked);
    if (!pinned.data().equals(asked.data())) {
      throw new RefusedException(
          PolicyRule.PRIVACY_SCHEMA,
          "this site accepts only the schema in its directory; to change the schema, the site replaces its "
              + SCHEMA_FILE);
    }
    return pinned;
  }

  /** Reads the tables under a schema from {@link #schema}. */
  SiteData read(AgreedSchema schema) {
    SiteData data = site.disk().tables().read(schema, columns(site, request));
    check.requireRows(data.train().size(), 1);
    return data;
  }

  /** Reads the training table for a model with embeddings, under a schema from {@link #schema}. */
  BinnedTable binned(AgreedSchema schema) {
    return new BinnedTable(
        schema.data(), policy.minCount(), unscaled -> read(AgreedSchema.of(unscaled)));
  }

  /** Returns the request's model, after checking its size and its start. */
  ModelDescription model(AgreedSchema schema) {
    String kind = keys.getOrDefault(Keys.MODEL.name(), Keys.MODEL.defaultText());
    ModelDescription model;
    try {
      model = SiteRequest.describeModel(site.version(), kind, schema.data(), request.embeddings());
    } catch (IllegalArgumentException unfit) {
      throw ShareableText.attach(unfit, "run.model does not fit the schema");
    }
    // The owner approves the user's keys and the digest, so neither may be changed by other means.
    if (!request.settings().containsKey(Keys.MODEL.name())
        && !kind.equals(SiteConfig.modelFor(schema.data().target()))) {
      throw new RefusedException(
          PolicyRule.MODELS, "a run that names no model trains a linear one");
    }
    if (!request.startDigest().equals(request.startSha256())) {
      throw new RefusedException(
          PolicyRule.SIGNATURE, "the start model does not have the stated digest");
    }
    if (request.start().length > 0 && request.start().length != model.parameters()) {
      throw ShareableText.attach(
          new DataException("the start model does not fit the run's model and schema"),
          "the start model has %d parameters, and the run's model %d",
          request.start().length,
          model.parameters());
    }
    return model;
  }
}
