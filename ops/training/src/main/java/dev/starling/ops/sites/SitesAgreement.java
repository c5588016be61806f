package dev.starling.ops.sites;

import dev.starling.algorithm.Setting;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.config.DerivedValue;
import dev.starling.config.RunConfig;
import dev.starling.config.SiteConfig;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SchemaMerge;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.SiteRequest;
import dev.starling.keys.Keys;
import dev.starling.policy.RefusedException;
import dev.starling.policy.RunKeys;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.SavedModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run among sites: drafted by {@link #survey}, and agreed once {@link #proposeTo} has returned.
 *
 * @param siteWarnings about the columns, by site
 */
record SitesAgreement(
    SiteRequest request, AgreedSchema schema, SortedMap<String, List<String>> siteWarnings) {

  /**
   * Surveys the sites, and merges their statistics unless a schema is declared.
   *
   * @param isSealed false if the user asked for unencrypted frames
   * @throws RunFailedException if a site refuses
   */
  static SitesAgreement survey(
      SitesRequest asked, SiteGroup sites, String runId, boolean isSealed) {
    Optional<SavedModel> start = asked.start();
    Optional<AgreedSchema> declared = asked.declaredSchema(start);
    Draft draft =
        new Draft(runId, asked.config().forSites(), start, declared.isPresent(), isSealed);
    SortedMap<String, Integer> rows = new TreeMap<>();
    SortedMap<String, List<String>> warnings = new TreeMap<>();
    for (String site : sites.names()) {
      rows.put(site, 0);
      warnings.put(site, new ArrayList<>());
    }
    SiteRequest survey = draft.request(declared, rows);
    requireValidValues(survey);
    SortedMap<String, SiteMessage.Holdings> holdings =
        sites.askAll(new SiteMessage.Survey(survey), SiteMessage.Holdings.class);
    holdings.forEach((site, held) -> rows.put(site, held.rows()));

    AgreedSchema schema = declared.orElseGet(() -> merge(asked.config(), holdings, warnings));
    SiteRequest request =
        draft
            .within(holdings.values())
            .request(Optional.of(schema), rows)
            .openTo(holdings.values().stream().map(SiteMessage.Holdings::peers).toList());
    // Fails here, with the full message, if the model does not fit the target.
    ModelDescription.of("", request.keys().get(Keys.MODEL.name()), schema.data());
    return new SitesAgreement(request, schema, warnings);
  }

  /**
   * Asks every site for its consent, adds the sites' warnings, and returns this agreement.
   *
   * @throws RunFailedException if a site refuses
   */
  SitesAgreement proposeTo(SiteGroup sites) {
    sites
        .askAll(new SiteMessage.Proposal(request), SiteMessage.Consent.class)
        .forEach((site, consent) -> siteWarnings.get(site).addAll(consent.warnings()));
    return this;
  }

  /** Returns one line for each warning. */
  List<String> warnings() {
    List<String> lines = new ArrayList<>();
    siteWarnings.forEach(
        (site, texts) -> texts.forEach(text -> lines.add("site " + site + ": " + text)));
    return lines;
  }

  /** Returns the description that every site derives from the request too. */
  RunDescription run() {
    return request.describe(RunKeys.admit(request.keys()));
  }

  RunConfig config() {
    return request.configure(RunKeys.admit(request.keys()));
  }

  /**
   * Returns the values that the survey added to the user's keys, then those that every site
   * derives.
   */
  List<DerivedValue> derived(SitesRequest asked) {
    List<DerivedValue> values = new ArrayList<>();
    String ofModel =
        request.start().length > 0
            ? "the model that run.from names"
            : "the linear model of the target";
    request
        .keys()
        .forEach(
            (key, value) -> {
              if (!asked.config().forSites().containsKey(key)) {
                String reason =
                    key.equals(Keys.MODEL.name())
                        ? ofModel
                        : "the most that every site's budget allows";
                values.add(new DerivedValue(key, value, reason, false));
              }
            });
    values.addAll(config().derived());
    return values;
  }

  /** Reports a mistyped value here, since a site sends no details of an error. */
  private static void requireValidValues(SiteRequest request) {
    try {
      request.configure(RunKeys.admit(request.keys()));
    } catch (RefusedException forbidden) {
      // The sites refuse the request themselves, and so keep a record of it.
    }
  }

  private static AgreedSchema merge(
      SiteConfig given,
      SortedMap<String, SiteMessage.Holdings> holdings,
      Map<String, List<String>> warnings) {
    Map<String, SiteStatistics> statistics = new TreeMap<>();
    holdings.forEach(
        (site, held) -> statistics.put(site, SiteStatistics.fromJson(held.statistics())));
    String task = given.text(Keys.TASK);
    SchemaMerge.Result merged = SchemaMerge.merge(statistics, task.isEmpty() ? "auto" : task);
    merged.warnings().forEach((site, texts) -> warnings.get(site).addAll(texts));
    return merged.schema();
  }

  /** The parts of a request that are known before the survey. */
  private record Draft(
      String runId,
      Map<String, String> keys,
      Optional<SavedModel> start,
      boolean isSchemaDeclared,
      boolean isSealed) {

    /** Gives a run without a budget of its own the most that every site's budget allows. */
    Draft within(Collection<SiteMessage.Holdings> holdings) {
      List<SiteMessage.Holdings> budgets =
          holdings.stream().filter(held -> held.epsilonLeft() > 0).toList();
      if (budgets.isEmpty() || keys.containsKey(Keys.DP_EPSILON.name())) {
        return this;
      }
      double epsilon =
          budgets.stream().mapToDouble(SiteMessage.Holdings::epsilonLeft).min().orElseThrow();
      double delta = budgets.stream().mapToDouble(SiteMessage.Holdings::delta).min().orElseThrow();
      Map<String, String> all = new TreeMap<>(keys);
      all.put(Keys.DP_EPSILON.name(), Setting.format(epsilon));
      all.putIfAbsent(
          Keys.DP_DELTA.name(), Setting.format(Math.min(delta, Keys.DP_DELTA.range().max())));
      return new Draft(runId, all, start, isSchemaDeclared, isSealed);
    }

    SiteRequest request(Optional<AgreedSchema> schema, SortedMap<String, Integer> rows) {
      Map<String, String> all = new TreeMap<>(keys);
      start
          .map(saved -> saved.description().model())
          .or(() -> schema.map(known -> SiteConfig.modelFor(known.data().target())))
          .ifPresent(model -> all.putIfAbsent(Keys.MODEL.name(), model));
      return new SiteRequest(
          runId,
          all.entrySet().stream().map(key -> key.getKey() + "=" + key.getValue()).toList(),
          rows.entrySet().stream()
              .map(site -> new SiteRequest.Participant(site.getKey(), site.getValue()))
              .toList(),
          schema.map(SchemaJson::write).orElse(""),
          isSchemaDeclared,
          start.map(SavedModel::theta).orElse(new float[0]),
          isSealed);
    }
  }
}
