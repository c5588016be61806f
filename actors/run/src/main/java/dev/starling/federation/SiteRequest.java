package dev.starling.federation;

import dev.starling.config.RunConfig;
import dev.starling.config.SiteConfig;
import dev.starling.policy.SitePolicy;
import dev.starling.run.DataPlacement;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Everything that the submitter of a run among sites decides. The submitter signs the request, and
 * each site derives the run's description from it. Inputs travel as content, so a site opens no
 * path.
 *
 * @param settings the configuration keys that the user has set, as {@code key=value}
 * @param sites the sites that start the run
 * @param schema the agreed schema as JSON; empty until the sites' statistics are merged
 * @param isSchemaDeclared whether the schema was written down, instead of merged from statistics
 * @param start the initial θ; empty to let the model initialize it
 * @param isSealed false if the submitter asked for unencrypted frames
 * @param joiners the sites that may join later, or "*" for any. Every site that takes part must
 *     accept them all, since any one site can hand a joiner the key of the frames
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record SiteRequest(
    String runId,
    List<String> settings,
    List<Participant> sites,
    String schema,
    boolean isSchemaDeclared,
    float[] start,
    boolean isSealed,
    List<String> joiners) {

  /** Learner slots for sites that join after the start. */
  public static final int SPARE_SLOTS = 8;

  /** Largest θ, so that a model and its schema fit one control message. */
  public static final int MAX_PARAMETERS = 500_000;

  public SiteRequest {
    settings = List.copyOf(settings);
    sites = List.copyOf(sites);
    joiners = List.copyOf(joiners);
  }

  /** Creates a request that no site may join later. */
  public SiteRequest(
      String runId,
      List<String> settings,
      List<Participant> sites,
      String schema,
      boolean isSchemaDeclared,
      float[] start,
      boolean isSealed) {
    this(runId, settings, sites, schema, isSchemaDeclared, start, isSealed, List.of());
  }

  /**
   * Returns a copy that is open to the sites on all of these lists.
   *
   * @param peers the {@code peers} of each site's policy
   */
  public SiteRequest openTo(List<List<String>> peers) {
    List<String> common =
        peers.stream()
            .flatMap(List::stream)
            .distinct()
            .filter(name -> peers.stream().allMatch(list -> includes(list, name)))
            .toList();
    return new SiteRequest(
        runId, settings, sites, schema, isSchemaDeclared, start, isSealed, common);
  }

  /** Returns whether a site starts the run or may join it. */
  public boolean admits(String site) {
    return siteNames().contains(site) || includes(joiners, site);
  }

  private static boolean includes(List<String> names, String name) {
    return names.contains(name) || names.contains(SitePolicy.ANY);
  }

  /**
   * A site that starts the run.
   *
   * @param rows its training rows; 0 before the survey, or if the site withholds the number
   */
  public record Participant(String name, int rows) {}

  /** Returns the names of the sites that start the run, in the order of their learners. */
  public List<String> siteNames() {
    return sites.stream().map(Participant::name).toList();
  }

  /** Returns the values of {@link #settings} by key. */
  public Map<String, String> keys() {
    Map<String, String> keys = new TreeMap<>();
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      keys.put(parts[0], parts.length == 1 ? "" : parts[1]);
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
    return SiteConfig.load(admitted, sites.size(), (long) typicalRows() * sites.size());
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
