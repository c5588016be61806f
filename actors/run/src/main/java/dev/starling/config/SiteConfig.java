package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import dev.starling.data.Target;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.ModelTraits;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The user's configuration of a run among sites, divided into the keys that travel to the sites and
 * those of the submitter's own process. Immutable.
 *
 * <p>A key in a file counts as stated, as with {@code --set}. The exception is a file that lists
 * every key, such as the output of {@code starling config}: there, a key that has its general
 * default gets the default for sites. The submitter's own keys, such as {@code output.directory},
 * have no effect at a site.
 *
 * <p>Unless the model is {@code tabular}, a site's batch size gives ten epochs in 1,000 updates at
 * a site of average size, from 32 to 1,024 rows. The L2 penalty is 1/n for a linear model and 6/n
 * for a network, at most 0.1, where n counts the rows of all sites. Where {@link LinearSiteRules}
 * does not apply, a run makes 1,000 updates of {@code sgd} at 0.03. Under DP-SGD, the budget gives
 * between 50 and 2,000 updates (200 at ε = 1 and δ = 1e-4), which sites make at 25 per second.
 */
public final class SiteConfig {
  private static final List<String> OWN_SECTIONS =
      List.of("cluster.", "aeron.", "output.", "bounds.", "akka.");

  /** Files that the submitter reads, and sends as content. */
  private static final Set<String> FILES = Set.of(Keys.FROM.name(), Keys.SCHEMA.name());

  /** Each site trains on its own table; the source only says that the data are one. */
  private static final Config FIXED =
      ConfigFactory.parseMap(
          Map.of(
              "data.source",
              "csv:train.csv",
              "data.placement",
              "local",
              "measuring.grid",
              "100ms"));

  /**
   * The size of a run among sites.
   *
   * @param rows training rows of all sites; 0 if unknown
   * @param columns the number of feature columns; 0 if unknown
   * @param isTabular whether the model is {@code tabular}, which has the defaults of any other run.
   *     Other models have a paced clock, pushes and a fixed length
   */
  record Survey(
      int sites,
      long rows,
      int columns,
      boolean hasStartModel,
      boolean hasConstantRate,
      boolean isTabular) {}

  private final Settings settings;
  private final Map<String, String> forSites = new TreeMap<>();
  private final RunConfig own;

  /** Takes the arguments of {@link RunConfig#load}. */
  public SiteConfig(Optional<Path> file, List<String> overrides) {
    List<Config> layers = SettingLayers.read(file, overrides);
    Config merged = SettingLayers.merge(layers);
    settings = new Settings(merged);
    if (settings.unlessAuto(Keys.DATA_SEED).isPresent()) {
      throw settings.refused(
          Keys.DATA_SEED.name(),
          "does not apply among sites, which keep their own rows; remove it");
    }
    boolean isTabular =
        isTabular(new DataPreview(settings).savedModel(text(Keys.FROM)).orElse(text(Keys.MODEL)));
    refuseValue(Keys.SCHEDULE, "multistep");
    if (!isTabular) {
      refuseValue(Keys.SCHEDULE, ValidationRules.PLATEAU);
      refuseValue(Keys.SCHEDULE, "warmup-cosine");
    }
    for (Map.Entry<String, ConfigValue> entry : merged.entrySet()) {
      String key = entry.getKey();
      if (!isOwn(key) && !FILES.contains(key) && isChosen(key, entry.getValue(), layers)) {
        forSites.put(key, String.valueOf(entry.getValue().unwrapped()));
      }
    }
    own = ownPart(merged);
  }

  private static boolean isTabular(String model) {
    return ModelTraits.of(model).embedsColumns();
  }

  private static boolean isOwn(String key) {
    return OWN_SECTIONS.stream().anyMatch(key::startsWith);
  }

  private static RunConfig ownPart(Config merged) {
    Config ownKeys = ConfigFactory.empty();
    for (Map.Entry<String, ConfigValue> entry : merged.entrySet()) {
      if (isOwn(entry.getKey())) {
        ownKeys = ownKeys.withValue(entry.getKey(), entry.getValue());
      }
    }
    return RunConfig.of(List.of(ownKeys), Optional.empty());
  }

  /** Refuses a schedule that only {@code tabular} has among sites. */
  private void refuseValue(Key<String> key, String value) {
    if (settings.text(key.name()).equals(value)) {
      throw settings.refused(
          key.name(), "does not apply among sites, except with the model tabular; remove it");
    }
  }

  /**
   * A key counts even at its general default, which may differ from the default among sites. The
   * exception is a file that lists every key, as the template of {@code starling config} does.
   */
  private static boolean isChosen(String key, ConfigValue value, List<Config> layers) {
    boolean isDefault =
        Keys.find(key)
            .filter(known -> known.defaultText().equals(String.valueOf(value.unwrapped())))
            .isPresent();
    if (isDefault && Key.AUTO.equals(value.unwrapped())) {
      // The same as unset.
      return false;
    }
    return layers.stream()
        .filter(layer -> !(isDefault && SettingLayers.listsEveryKey(layer)))
        .anyMatch(layer -> SettingLayers.textIn(layer, key).isPresent());
  }

  /** Returns the keys that the user has set for the run, which each site checks. */
  public Map<String, String> forSites() {
    return Collections.unmodifiableMap(forSites);
  }

  /** Returns the configuration of the submitter's process: its address, certificate and output. */
  public RunConfig own() {
    return own;
  }

  /** Returns {@link #own()} for any run, also one with settings that sites refuse. */
  public static RunConfig own(Optional<Path> file, List<String> overrides) {
    return ownPart(SettingLayers.merge(SettingLayers.read(file, overrides)));
  }

  public long seed() {
    return settings.get(Keys.SEED);
  }

  /** Returns the user's value of a key, or else its general default. */
  public String text(Key<?> key) {
    return settings.text(key.name());
  }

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
   * @param columns the number of feature columns; 0 if unknown
   */
  public static RunConfig load(
      Map<String, String> keys, int sites, long rows, int columns, boolean hasStartModel) {
    boolean isTabular = isTabular(keys.getOrDefault(Keys.MODEL.name(), ""));
    List<Config> layers = layersOf(isTabular ? withSharedLength(keys) : keys);
    layers.set(0, FIXED);
    boolean hasConstantRate = "constant".equals(keys.get(Keys.SCHEDULE.name()));
    return RunConfig.of(
        layers,
        Optional.of(new Survey(sites, rows, columns, hasStartModel, hasConstantRate, isTabular)));
  }

  /** Quotes the values, because HOCON could include a file or read an environment variable. */
  private static List<Config> layersOf(Map<String, String> keys) {
    return SettingLayers.read(
        Optional.empty(),
        keys.entrySet().stream()
            // A site applies this key to its own table.
            .filter(key -> !key.getKey().equals(Keys.HOLDOUT_BY.name()))
            .map(key -> key.getKey() + "=" + ConfigUtil.quoteString(key.getValue()))
            .toList());
  }

  /**
   * Makes a number for {@code run.updates} the mean over the sites. With a limit for each, sites
   * that train at their own speed would anneal at different times, and lack the staleness bound of
   * a shared limit. Even a small lead could then ruin the final model for one of them.
   */
  private static Map<String, String> withSharedLength(Map<String, String> keys) {
    long updates =
        new Settings(SettingLayers.merge(layersOf(keys))).unlessAuto(Keys.UPDATES).orElse(0L);
    Map<String, String> shared = new TreeMap<>(keys);
    if (updates > 0) {
      shared.remove(Keys.UPDATES.name());
      shared.put(Keys.MEAN_UPDATES.name(), Long.toString(updates));
    }
    return shared;
  }
}
