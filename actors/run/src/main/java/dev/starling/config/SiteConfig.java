package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import dev.starling.data.Target;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The user's configuration of a run among sites, divided into the keys that travel to the sites and
 * those of the submitter's own process. Immutable.
 *
 * <p>{@link #load} adds the defaults. Learners are paced, because a table gains nothing from more
 * updates and the links between sites serve other work too. Plain gossip with SGD approaches the
 * pooled optimum although the sites' rows differ.
 */
public final class SiteConfig {
  private static final List<String> OWN_SECTIONS =
      List.of("cluster.", "aeron.", "output.", "bounds.", "akka.");

  /** Files that the submitter reads, and sends as content. */
  private static final Set<String> FILES = Set.of(Keys.FROM.name(), Keys.SCHEMA.name());

  private static final int UPDATES = 1000;
  private static final int UPDATE_RATE = 100;

  /** DP-SGD makes few steps, which should outlast the delays between sites. */
  private static final int PRIVATE_UPDATE_RATE = 25;

  private static final int EPOCHS = 10;
  private static final int MIN_BATCH = 32;
  private static final int MAX_BATCH = 1024;

  private final Settings settings;
  private final Map<String, String> forSites = new TreeMap<>();
  private final RunConfig own;

  /** Takes the arguments of {@link RunConfig#load}. */
  public SiteConfig(Optional<Path> file, List<String> overrides) {
    List<Config> layers = SettingLayers.read(file, overrides);
    Config merged = SettingLayers.merge(layers);
    settings = new Settings(merged);
    Config ownKeys = ConfigFactory.empty();
    for (Map.Entry<String, ConfigValue> entry : merged.entrySet()) {
      String key = entry.getKey();
      if (OWN_SECTIONS.stream().anyMatch(key::startsWith)) {
        ownKeys = ownKeys.withValue(key, entry.getValue());
      } else if (!FILES.contains(key) && isChosen(key, entry.getValue(), layers)) {
        forSites.put(key, String.valueOf(entry.getValue().unwrapped()));
      }
    }
    own = RunConfig.of(List.of(ownKeys));
  }

  /**
   * An override counts even if it gives the general default. A file does not, because the template
   * of {@code starling config} lists every key.
   */
  private static boolean isChosen(String key, ConfigValue value, List<Config> layers) {
    boolean isDefault =
        Keys.find(key)
            .filter(known -> known.defaultText().equals(String.valueOf(value.unwrapped())))
            .isPresent();
    return layers.stream().skip(isDefault ? 1 : 0).anyMatch(layer -> layer.hasPath(key));
  }

  /** Returns the keys that the user has set for the run, which each site checks. */
  public Map<String, String> forSites() {
    return Collections.unmodifiableMap(forSites);
  }

  /** Returns the configuration of the submitter's process: its address, certificate and output. */
  public RunConfig own() {
    return own;
  }

  public long seed() {
    return settings.get(Keys.SEED);
  }

  /** Returns the user's value of a key, or else its general default. */
  public String text(Key<?> key) {
    return settings.text(key.name());
  }

  /** Returns the linear model for a target. */
  public static String modelFor(Target target) {
    if (target.isNumber()) {
      return "linear";
    }
    return target.classes().size() == 2 ? "logistic" : "softmax";
  }

  /**
   * Returns the validated configuration of a run among sites. Reads no data.
   *
   * @param keys values by key, over the defaults of such a run
   * @param rows training rows of all sites; 0 if unknown
   */
  public static RunConfig load(Map<String, String> keys, int sites, long rows) {
    List<String> overrides =
        keys.entrySet().stream().map(key -> key.getKey() + "=" + key.getValue()).toList();
    List<Config> layers = new ArrayList<>(SettingLayers.read(Optional.empty(), overrides));
    boolean isPrivate = new Settings(SettingLayers.merge(layers)).get(Keys.DP_EPSILON) > 0;
    layers.set(0, defaults(keys, sites, rows, isPrivate));
    return RunConfig.of(layers);
  }

  private static Config defaults(
      Map<String, String> keys, int sites, long rows, boolean isPrivate) {
    Map<String, Object> values = new HashMap<>();
    values.put("data.source", "csv:train.csv");
    values.put("data.placement", "local");
    values.put("data.split", "iid");
    values.put("run.learners", sites);
    values.put("algorithm.name", "gossip");
    values.put("clock.kind", "paced");
    values.put("measuring.grid", "100ms");
    if (!"natural".equals(keys.get("clock.kind"))) {
      values.put("clock.update-rate", isPrivate ? PRIVATE_UPDATE_RATE : UPDATE_RATE);
    }
    if (isPrivate) {
      // PrivacyDefaults chooses the steps from the budget.
      return ConfigFactory.parseMap(values, AutoValues.ORIGIN);
    }
    values.put("run.updates", UPDATES);
    long batch = EPOCHS * rows / sites / UPDATES;
    values.put("steps.batch", Math.max(MIN_BATCH, Math.min(MAX_BATCH, batch)));
    if (rows > 0 && !keys.containsKey("steps.optimizer")) {
      boolean isNetwork = keys.getOrDefault("run.model", "").startsWith("mlp");
      int samples = (int) Math.min(Integer.MAX_VALUE, rows);
      values.put("steps.weight-decay", DataPreview.weightDecay(false, isNetwork, samples, 0));
    }
    return ConfigFactory.parseMap(values, AutoValues.ORIGIN);
  }
}
