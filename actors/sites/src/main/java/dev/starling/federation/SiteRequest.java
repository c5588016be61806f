package dev.starling.federation;

import dev.starling.config.RunConfig;
import dev.starling.config.SiteConfig;
import dev.starling.data.DataSchema;
import dev.starling.data.Digests;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.ModelTraits;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.policy.RunKeys;
import dev.starling.policy.SitePolicy;
import dev.starling.run.DataPlacement;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Everything that the submitter decides about a run among sites. A site derives the run from the
 * request alone. Inputs travel as content, so a site opens no path.
 *
 * <p>A request grows in three stages. The survey has only what the submitter chose. The {@link
 * #outline} adds names, but nothing that the sites have computed from their rows, so a site that
 * refuses it has learned nothing of the others' data. The complete request is signed.
 *
 * <p>An evaluation has stages too: the model's schema goes only to a site that allows evaluation,
 * and the model only to a site that has accepted the schema. A site that {@code --only-sites}
 * leaves out sees only what {@code starling status} shows.
 *
 * @param settings the configuration keys that the user has set
 * @param defaults the values that the submitter's build has resolved for all other keys that a run
 *     may set, so that sites with other defaults train alike
 * @param sites the sites that start the run; in a survey, those that are asked
 * @param schema as JSON; empty until the sites' statistics are merged
 * @param isSchemaDeclared whether the schema was written down, instead of merged from statistics
 * @param columns the names of the features; empty in a survey
 * @param start the initial θ, or the θ to evaluate; empty to let the model initialize it
 * @param startSha256 the {@link #startDigest}, also while the request travels without that θ
 * @param isSealed false if the submitter asked for unencrypted models
 * @param joiners the sites that may join later, or "*" for any. Every site that takes part must
 *     accept them all, since any one site can hand a joiner the request
 * @param excluded sites that may not join although {@code joiners} covers them
 * @param quorum the least number of sites with which the run goes on; 0 in a survey
 * @param waitSeconds how long the run waits while it has fewer sites
 * @param embeddings of the model {@code tabular}, as JSON; empty for any other model, and until the
 *     sites' histograms are merged
 */
@RecordBuilder
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record SiteRequest(
    String runId,
    Map<String, String> settings,
    Map<String, String> defaults,
    List<Participant> sites,
    String schema,
    boolean isSchemaDeclared,
    List<String> columns,
    float[] start,
    String startSha256,
    boolean isSealed,
    List<String> joiners,
    List<String> excluded,
    int quorum,
    int waitSeconds,
    @AddedKey String embeddings)
    implements SiteRequestBuilder.With {
  /** Sites that may start a run. Each sends heartbeats to all others. */
  public static final int MAX_SITES = 128;

  /** Learner slots for sites that join after the start. */
  public static final int SPARE_SLOTS = 8;

  /** Largest θ, so that a model and its schema fit one message. */
  public static final int MAX_PARAMETERS = 500_000;

  public static final int DEFAULT_WAIT_SECONDS = 600;

  /** A shorter wait would not cover the time in which the sites start. */
  public static final int MIN_WAIT_SECONDS = 10;

  public static final int MAX_WAIT_SECONDS = 86_400;

  /** The resolved keys on which a policy decides, and which depend on no row. */
  private static final Set<String> OUTLINED_KEYS =
      Set.of(Keys.MODEL.name(), Keys.DP_EPSILON.name(), Keys.DP_DELTA.name());

  public SiteRequest {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    defaults = Collections.unmodifiableMap(new TreeMap<>(defaults));
    sites = List.copyOf(sites);
    columns = List.copyOf(columns);
    joiners = List.copyOf(joiners);
    excluded = List.copyOf(excluded);
  }

  /**
   * A site that starts the run.
   *
   * @param address {@code HOST:PORT}, at which the others find the site after a restart
   * @param rows its training rows; 0 before the survey, or if the site withholds the number
   */
  public record Participant(String name, String address, int rows) {}

  /** Returns the request of a survey, without a schema or a start model. */
  public static SiteRequest of(
      String runId, Map<String, String> settings, List<Participant> sites) {
    return SiteRequestBuilder.builder()
        .runId(runId)
        .settings(settings)
        .defaults(Map.of())
        .sites(sites)
        .schema("")
        .embeddings("")
        .columns(List.of())
        .start(new float[0])
        .startSha256(digest(new float[0]))
        .isSealed(true)
        .joiners(List.of())
        .excluded(List.of())
        .waitSeconds(DEFAULT_WAIT_SECONDS)
        .build();
  }

  /** Returns a copy with a schema that was written down. */
  public SiteRequest declaring(String schemaJson) {
    return with().schema(schemaJson).isSchemaDeclared(true).build();
  }

  /** Returns a copy with a start model, whose embeddings this request has already. */
  public SiteRequest startingFrom(float[] theta) {
    return with().start(theta).startSha256(withStart(theta).startDigest()).build();
  }

  /** Returns the {@link #digest} of the start model, extended by its embeddings if it has any. */
  public String startDigest() {
    return start.length == 0 || embeddings.isEmpty()
        ? digest(start)
        : Digests.sha256(digest(start) + embeddings);
  }

  /** Returns whether the user has asked for the model {@code tabular}. */
  public boolean hasEmbeddings() {
    return ModelTraits.of(settings.getOrDefault(Keys.MODEL.name(), "").strip()).embedsColumns();
  }

  /**
   * Describes a model that has come from another party.
   *
   * @param kind has passed {@link RunKeys#admit}
   * @param embeddings as JSON
   * @throws RefusedException if the model has more than {@link #MAX_PARAMETERS}
   * @throws IllegalArgumentException if the model does not fit the schema
   */
  public static ModelDescription describeModel(
      String version, String kind, DataSchema schema, String embeddings) {
    List<ColumnEmbedding> read =
        ModelTraits.of(kind).embedsColumns()
            ? ModelJson.readEmbeddings(embeddings, schema)
            : List.of();
    requireSize(read.stream().mapToLong(ColumnEmbedding::parameters).sum());
    ModelDescription model = ModelDescription.of(version, kind, schema, read);
    requireSize(model.parameters());
    return model;
  }

  private static void requireSize(long parameters) {
    if (parameters > MAX_PARAMETERS) {
      throw new RefusedException(
          PolicyRule.MODELS,
          "a model has at most %d parameters: use fewer columns or narrower layers"
              .formatted(MAX_PARAMETERS));
    }
  }

  /** Returns the SHA-256 of θ as big-endian float32. */
  public static String digest(float[] theta) {
    ByteBuffer bytes = ByteBuffer.allocate(theta.length * Float.BYTES);
    bytes.asFloatBuffer().put(theta);
    return Digests.sha256(bytes.array());
  }

  /**
   * Returns a copy that is open to the sites on all of these lists.
   *
   * @param peers the {@code peers} of each site's policy
   */
  public SiteRequest openTo(List<List<String>> peers) {
    return withJoiners(
        peers.stream()
            .flatMap(List::stream)
            .distinct()
            .filter(name -> peers.stream().allMatch(list -> includes(list, name)))
            .toList());
  }

  /** Returns a copy in which {@link #defaults} has every key that a run may set. */
  public SiteRequest resolved() {
    RunConfig config = configure(RunKeys.admit(keys()));
    Map<String, String> all = new TreeMap<>();
    RunKeys.allowed().forEach(key -> all.put(key, config.text(key)));
    all.values().removeIf(String::isEmpty);
    return withDefaults(all);
  }

  /** Returns a copy without the start model, and without any figure of a site's rows. */
  public SiteRequest outline() {
    Map<String, String> outlined = new TreeMap<>(defaults);
    outlined.keySet().retainAll(OUTLINED_KEYS);
    return with()
        .defaults(outlined)
        .sites(sites.stream().map(site -> new Participant(site.name, site.address, 0)).toList())
        .schema(isSchemaDeclared ? schema : "")
        .start(new float[0])
        .embeddings("")
        .build();
  }

  /** Returns whether a site starts the run or may join it. */
  public boolean admits(String site) {
    return siteNames().contains(site) || (includes(joiners, site) && !excluded.contains(site));
  }

  /** Returns whether a list of names, which may hold "*", covers a name. */
  public static boolean includes(List<String> names, String name) {
    return names.contains(name) || names.contains(SitePolicy.ANY);
  }

  /** Returns the names of the sites that start the run, in the order of their learners. */
  public List<String> siteNames() {
    return sites.stream().map(Participant::name).toList();
  }

  /** Returns the stated training rows of the sites that start the run, by name. */
  public Map<String, Integer> rowsBySite() {
    Map<String, Integer> rows = new TreeMap<>();
    sites.forEach(site -> rows.put(site.name, site.rows));
    return rows;
  }

  /** Returns the user's values, and the submitter's defaults for keys that are unset or auto. */
  public Map<String, String> keys() {
    Map<String, String> keys = new TreeMap<>(settings);
    defaults.forEach(
        (key, value) -> keys.merge(key, value, (set, other) -> set.equals(Key.AUTO) ? other : set));
    if (defaults.containsKey(Keys.BATCH.name())
        && !"plateau".equals(keys.get(Keys.SCHEDULE.name()))) {
      // The resolved defaults of a stored request may lack this key, on which its split depends.
      keys.putIfAbsent(Keys.KEEP_BEST.name(), "off");
    }
    return keys;
  }

  /**
   * Returns the run's configuration.
   *
   * @param admitted those of {@link #keys} that passed the allow-list. Loading any other key could
   *     open a file or a class
   */
  public RunConfig configure(Map<String, String> admitted) {
    return SiteConfig.load(
        admitted,
        sites.size(),
        (long) typicalRows() * sites.size(),
        columns.size(),
        start.length > 0);
  }

  /** Returns the run's description: one learner for each site, and the spare slots. */
  public RunDescription describe(Map<String, String> admitted) {
    List<DataPlacement.Share> shares = new ArrayList<>();
    for (Participant site : sites) {
      int rows = site.rows > 0 ? site.rows : typicalRows();
      shares.add(new DataPlacement.Share(site.name, shares.size(), 1, rows));
    }
    RunDescription run = configure(admitted).describe(runId);
    return run.withLearners(sites.size() + SPARE_SLOTS)
        .withData(
            run.data()
                .withSource(RunDescription.Data.SITES)
                .withPlacement(new DataPlacement(true, shares)));
  }

  /** Returns the mean of the stated numbers of rows; 0 if no site states one. */
  private int typicalRows() {
    return (int) sites.stream().mapToInt(Participant::rows).filter(n -> n > 0).average().orElse(0);
  }
}
