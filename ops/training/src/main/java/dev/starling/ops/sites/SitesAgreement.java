package dev.starling.ops.sites;

import dev.starling.config.DerivedValue;
import dev.starling.config.RunConfig;
import dev.starling.config.SiteConfig;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SchemaMerge;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import dev.starling.keys.Keys;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.EmbeddingFit;
import dev.starling.policy.RefusedException;
import dev.starling.policy.RunKeys;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.SavedModel;
import dev.starling.site.Answer;
import dev.starling.site.Question;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Takes a run among sites through the stages of its {@link SiteRequest}. Whenever a site is left
 * out, the request is drafted anew without that site's figures. Blocks. Not thread-safe.
 */
final class SitesAgreement {
  /** On fewer rows, {@code tabular} is seldom much better than a linear model. */
  private static final int MIN_TABULAR_ROWS = 10_000;

  private final SitesRequest asked;
  private final SiteGroup sites;
  private final SiteRequest survey;
  private final Optional<AgreedSchema> declared;
  private final SortedMap<String, Answer.Holdings> holdings;
  private final List<String> warnings = new ArrayList<>();
  private SiteRequest request;
  private AgreedSchema schema;

  /**
   * Surveys the sites, and drafts the request.
   *
   * @param isSealed false if the user asked for unencrypted models
   * @throws RunFailedException if too few sites consent
   */
  SitesAgreement(SitesRequest asked, SiteGroup sites, String runId, boolean isSealed) {
    this.asked = asked;
    this.sites = sites;
    Optional<SavedModel> start = asked.start();
    declared = asked.declaredSchema(start);
    Map<String, String> settings = new TreeMap<>(asked.config().forSites());
    start.ifPresent(saved -> settings.put(Keys.MODEL.name(), saved.description().model()));
    SiteRequest first =
        SiteRequest.of(runId, settings, sites.participants())
            .withEmbeddings(
                start
                    .map(saved -> ModelJson.writeEmbeddings(saved.description().embeddings()))
                    .orElse(""))
            .startingFrom(start.map(SavedModel::theta).orElse(new float[0]))
            .withIsSealed(isSealed)
            .withWaitSeconds(asked.selection().waitSeconds());
    survey =
        declared
            .map(known -> first.declaring(SchemaJson.write(known)).withDefaults(linearModel(known)))
            .orElse(first);
    requireValidValues(survey);
    holdings = sites.askAll(new Question.Survey(survey.outline()), Answer.Holdings.class);
    draft();
  }

  private static Map<String, String> linearModel(AgreedSchema schema) {
    return Map.of(Keys.MODEL.name(), SiteConfig.modelFor(schema.data().target()));
  }

  /** Reports a mistyped value here, since a site sends no details of an error. */
  private static void requireValidValues(SiteRequest request) {
    try {
      request.configure(RunKeys.admit(request.keys()));
    } catch (RefusedException forbidden) {
      // The sites refuse the request themselves, and so keep a record of it.
    }
  }

  private void draft() {
    leaveOutMisfits();
    warnings.clear();
    schema = declared.orElseGet(this::merge);
    Map<String, String> defaults = new TreeMap<>(linearModel(schema));
    defaults.putAll(fixedSchedule());
    if (!fixedSchedule().isEmpty()) {
      warnings.add(
          "no site releases a validation loss, by its policy or for lack of rows, so the run cannot"
              + " find its length or its best model: choose the length with --updates");
    }
    List<List<String>> peers =
        new ArrayList<>(holdings.values().stream().map(Answer.Holdings::peers).toList());
    if (!asked.selection().names().isEmpty()) {
      peers.add(asked.selection().names());
    }
    request =
        survey
            .openTo(peers)
            .with()
            .defaults(defaults)
            .sites(
                sites.sites().stream()
                    .map(site ->
                        new SiteRequest.Participant(
                            site.name(), site.address(), holdings.get(site.name()).rows()))
                    .toList())
            .schema(SchemaJson.write(schema))
            .columns(schema.columnNames())
            .excluded(
                sites.leftOut().entrySet().stream()
                    .filter(site -> !site.getValue().mayPass())
                    .map(Map.Entry::getKey)
                    .toList())
            .quorum(
                holdings.values().stream()
                    .mapToInt(Answer.Holdings::minSites)
                    .reduce(asked.selection().minSites(), Math::max))
            .build()
            .resolved();
    // Fails here, with the full message, if the model does not fit the target.
    ModelDescription.of(
        "",
        request.keys().get(Keys.MODEL.name()),
        schema.data(),
        request.hasEmbeddings() ? embeddings(Map.of()) : List.of());
    run()
        .privacy()
        .weakDeltaWarning(holdings.values().stream().mapToLong(Answer.Holdings::rows).sum())
        .ifPresent(warnings::add);
  }

  /**
   * Leaves out, one at a time, the site that most conflicts with the others' {@code peers}, so that
   * it does not make them all refuse. A site that cannot be spared stays, and the refusals tell
   * why.
   */
  private void leaveOutMisfits() {
    holdings.keySet().removeAll(sites.leftOut().keySet());
    String worst = Collections.max(holdings.keySet(), Comparator.comparingLong(this::conflicts));
    if (conflicts(worst) > 0 && sites.canSpareOne()) {
      String reason =
          "rule peers: it does not train with all of the other sites, or they not with it";
      sites.leaveOut(Map.of(worst, new SiteFault(SiteFault.REFUSED, reason)));
      leaveOutMisfits();
    }
  }

  private long conflicts(String site) {
    return holdings.keySet().stream()
        .filter(other -> !other.equals(site) && !(accepts(site, other) && accepts(other, site)))
        .count();
  }

  private boolean accepts(String site, String peer) {
    return SiteRequest.includes(holdings.get(site).peers(), peer);
  }

  private AgreedSchema merge() {
    Map<String, SiteStatistics> statistics = new TreeMap<>();
    holdings.forEach(
        (site, held) -> statistics.put(site, SiteStatistics.fromJson(held.statistics())));
    SchemaMerge.Result merged = SchemaMerge.merge(statistics, asked.config().text(Keys.TASK));
    statistics.forEach((site, own) -> addWarnings(site, own.warnings()));
    merged.warnings().forEach(this::addWarnings);
    if (!survey.hasEmbeddings()) {
      merged.heavyTailed().stream().map(SitesText::heavyTail).forEach(warnings::add);
    }
    return merged.schema();
  }

  private void addWarnings(String site, List<String> texts) {
    texts.forEach(text -> warnings.add("site " + site + ": " + text));
  }

  /** Replaces a plateau that no site's validation loss could show. */
  private Map<String, String> fixedSchedule() {
    return holdings.values().stream().allMatch(Answer.Holdings::withholdsLosses)
            && survey.describe(RunKeys.admit(survey.keys())).endsOnPlateau()
        ? Map.of(Keys.SCHEDULE.name(), "cosine")
        : Map.of();
  }

  /**
   * Asks the sites to check the outline, and then for their consent to the complete request.
   *
   * @throws RunFailedException if too few sites consent
   */
  void propose() {
    while (true) {
      sites.askAll(new Question.Outline(request.outline()), Answer.Done.class);
      if (isComplete() && request.hasEmbeddings() && request.start().length == 0) {
        fitEmbeddings();
      }
      if (isComplete()) {
        sites
            .askAll(new Question.Proposal(request), Answer.Consent.class)
            .forEach((site, consent) -> addWarnings(site, consent.warnings()));
      }
      if (isComplete()) {
        return;
      }
      draft();
    }
  }

  private void fitEmbeddings() {
    Map<String, TableHistograms> released = new TreeMap<>();
    sites
        .askAll(new Question.GetHistograms(request), Answer.Histograms.class)
        .forEach((site, answer) ->
            answer.table().stream()
                .filter(table -> table.fit(schema.data()))
                .findFirst()
                .ifPresentOrElse(
                    table -> released.put(site, table),
                    () ->
                        warnings.add(
                            "site "
                                + site
                                + " releases no histograms, so the model's knots may not suit its numbers")));
    request = request.withEmbeddings(ModelJson.writeEmbeddings(embeddings(released)));
  }

  /** Fits the embeddings on the histograms of some sites, and on a stand-in for each other. */
  private List<ColumnEmbedding> embeddings(Map<String, TableHistograms> bySite) {
    TableHistograms merged =
        request.sites().stream()
            .map(site ->
                bySite.containsKey(site.name())
                    ? bySite.get(site.name())
                    : TableHistograms.assumed(schema.data(), Math.max(1, site.rows())))
            .reduce(TableHistograms::plus)
            .orElseThrow();
    return EmbeddingFit.of(schema.data(), merged);
  }

  private boolean isComplete() {
    return sites.sites().size() == request.sites().size();
  }

  SiteRequest request() {
    return request;
  }

  AgreedSchema schema() {
    return schema;
  }

  /** Returns one line for each warning. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Returns whether the user has left the model open, and {@code tabular} would likely be better.
   */
  boolean suggestsTabular() {
    return !survey.settings().containsKey(Keys.MODEL.name())
        && !run().privacy().isEnabled()
        && holdings.values().stream().mapToLong(Answer.Holdings::rows).sum() >= MIN_TABULAR_ROWS;
  }

  /** Returns the description that every site derives from the request too. */
  RunDescription run() {
    return request.describe(RunKeys.admit(request.keys()));
  }

  /** Returns the values that Starling has chosen, with their reasons. */
  List<DerivedValue> derived() {
    List<DerivedValue> values = new ArrayList<>();
    Map<String, String> given = asked.config().forSites();
    if (!given.containsKey(Keys.MODEL.name())) {
      String reason =
          request.start().length > 0
              ? "the model that run.from names"
              : "the linear model of the target";
      values.add(new DerivedValue(Keys.MODEL.name(), run().model(), reason, false));
    }
    values.addAll(unresolved().derived());
    if (given.containsKey(Keys.UPDATES.name())) {
      // Under tabular the user's number has become a shared limit, which is listed as derived.
      values.removeIf(value -> value.key().equals(Keys.UPDATES.name()));
    }
    return values;
  }

  /** Returns the configuration before its defaults were fixed, which knows the reasons for them. */
  RunConfig unresolved() {
    SiteRequest outline = request.outline();
    Map<String, String> defaults = new TreeMap<>(outline.defaults());
    defaults.putAll(fixedSchedule());
    return request.configure(RunKeys.admit(outline.withDefaults(defaults).keys()));
  }
}
