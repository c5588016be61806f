package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.util.List;

/**
 * Resolves {@code algorithm.name = auto}: anchored gossip, unless the run uses something that only
 * plain gossip has, no learner ever receives a model, or the anchor is known to do harm.
 */
final class DefaultAlgorithm {
  /** The keys that anchored gossip accepts only with their defaults. */
  static final List<Key<?>> PLAIN_GOSSIP_KEYS = List.of(Keys.PROTOCOL, Keys.MIXING, Keys.WEIGHT);

  private DefaultAlgorithm() {}

  /**
   * Returns the configuration with an algorithm's name in place of {@code auto}.
   *
   * @param layers the file, then each override
   */
  static Config in(Settings settings, List<Config> layers, DataPreview preview) {
    if (!settings.text(AlgorithmKeys.NAME).equals(Key.AUTO)) {
      return settings.config();
    }
    String name =
        usesPlainGossip(settings, layers)
                || isWithoutGossip(settings)
                || preview.sparseDefaults().isPresent()
            ? AlgorithmSettings.GOSSIP.name()
            : AlgorithmSettings.ANCHORED_GOSSIP;
    return settings
        .config()
        .withValue(AlgorithmKeys.NAME, ConfigValueFactory.fromAnyRef(name, AutoValues.ORIGIN));
  }

  /**
   * An override counts even if it gives the default value. A file does not, because the template of
   * {@code starling config} lists every key.
   */
  private static boolean usesPlainGossip(Settings settings, List<Config> layers) {
    List<Config> overrides = layers.subList(1, layers.size());
    return settings.get(Keys.STAGES) > 1
        || !List.of("law", "fixed").contains(settings.get(Keys.CAPACITY))
        || PLAIN_GOSSIP_KEYS.stream()
            .anyMatch(
                key ->
                    !settings.isDefault(key)
                        || overrides.stream().anyMatch(layer -> layer.hasPath(key.name())));
  }

  private static boolean isWithoutGossip(Settings settings) {
    return settings.unlessAuto(Keys.LEARNERS).filter(learners -> learners == 1).isPresent()
        || (settings.get(Keys.CAPACITY).equals("fixed") && settings.get(Keys.GOSSIP_RATE) == 0);
  }
}
