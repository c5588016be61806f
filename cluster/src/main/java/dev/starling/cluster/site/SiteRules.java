package dev.starling.cluster.site;

import dev.starling.data.DataSet;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SiteData;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.data.schema.SiteTables;
import dev.starling.federation.PinnedSchema;
import dev.starling.federation.RareCategories;
import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.SiteTraining;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Release;
import dev.starling.policy.Rule;
import dev.starling.policy.RunCheck;
import dev.starling.policy.SitePolicy;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a site's policy to one request. Creating the rules checks all that needs no data, and
 * checks the keys before any of them is interpreted. Every check throws {@link RefusedException}.
 */
final class SiteRules {
  private final Path directory;
  private final SitePolicy policy;
  private final RunCheck check;
  private final SiteRequest request;
  private final Map<String, String> keys;
  private final RunDescription run;
  private final SitePrivacy privacy;

  SiteRules(Site site, SiteRequest request) {
    directory = site.directory();
    policy = site.policy();
    check = new RunCheck(policy);
    this.request = request;
    RunCheck.requireRunId(request.runId());
    site.audit().requireNotEnded(request.runId());
    keys = new TreeMap<>(check.admitKeys(request.keys()));
    check.requireSealed(request.isSealed());
    check.requireSites(Set.copyOf(request.siteNames()).size());
    site.gate().requirePeers(request.siteNames());
    site.gate().requirePeers(request.joiners());
    if (request.schema().isEmpty() && !policy.models().isEmpty()) {
      // The default model depends on the schema, and is checked with the proposal.
      keys.putIfAbsent(Keys.MODEL.name(), policy.models().get(0).replaceFirst("^mlp$", "mlp:1"));
    }
    run = request.describe(keys);
    check.requireTraining(run);
    check.requirePrivacy(run.privacy().epsilon(), run.privacy().delta());
    privacy = new SitePrivacy(policy, site.ledger(), run);

    if (!request.isSchemaDeclared()) {
      check.requireStatistics(isPrivate());
      if (PinnedSchema.isIn(directory)) {
        throw new RefusedException(
            Rule.PRIVACY_SCHEMA,
            "this site accepts only the schema in its directory: pass it with --schema");
      }
    }
  }

  /** Refuses a description that the coordinator has from another command than {@code --sites}. */
  static void requireOfSites(RunDescription run) {
    if (!run.data().isAtSites()) {
      throw new RefusedException(
          Rule.SIGNATURE,
          "a site trains only by a signed request: submit with starling train --sites");
    }
  }

  /** Returns the description by which the site trains. */
  RunDescription run() {
    return run;
  }

  /** Returns whether the site trains with differential privacy. */
  boolean isPrivate() {
    return privacy.isPrivate();
  }

  SitePrivacy privacy() {
    return privacy;
  }

  boolean releases(Release release) {
    return policy.releases(release, isPrivate());
  }

  /** Returns the part of a report that may leave the site; no scores without the model. */
  SiteReport released(SiteReport report, boolean isModelReleased) {
    SiteReport safe = isPrivate() ? report.underPrivacy(releases(Release.WARNINGS)) : report;
    return safe.released(
        privacy.statedRows(report.trainRows()),
        isModelReleased && releases(Release.SCORES),
        policy.minCount());
  }

  /** Returns how many of its rows the site holds out for early stopping. */
  int validationRows(int rows) {
    return releases(Release.LOSSES) && !isPrivate()
        ? SiteTraining.validationRows(run, rows, policy.minRows(), policy.minCount())
        : 0;
  }

  /** Computes the statistics of the columns that both the request and the policy include. */
  SiteStatistics statistics(SiteTables tables) {
    String target = keys.getOrDefault(Keys.TARGET.name(), "");
    check.requireColumns(target, List.of());
    Set<String> without = names(Keys.WITHOUT);
    return tables.statistics(
        target,
        column -> policy.allowsColumn(column) && !without.contains(column),
        names(Keys.CATEGORICAL),
        policy.minCount());
  }

  private Set<String> names(Key<?> key) {
    return Stream.of(keys.getOrDefault(key.name(), "").split(","))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  /** Returns the request's schema, if the policy allows its columns. */
  AgreedSchema schema() {
    AgreedSchema schema = SchemaJson.read(request.schema());
    check.requireColumns(schema.data().target().name(), schema.columnNames());
    boolean isPinned = policy.budget().isPresent() || PinnedSchema.isIn(directory);
    return isPinned ? PinnedSchema.require(directory, schema) : schema;
  }

  /** Returns the rows as the learner may see them. */
  SiteData toTrainOn(SiteData data, AgreedSchema schema) {
    DataSet train =
        isPrivate()
            ? data.train()
            : RareCategories.hide(data.train(), schema.data(), policy.minCount());
    return new SiteData(train, data.test(), data.warnings(), data.notes());
  }

  void requireRows(int rows) {
    check.requireRows(rows, 1);
  }
}
