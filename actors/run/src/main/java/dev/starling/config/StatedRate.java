package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * Lets a stated {@code gossip.rate} select {@code gossip.capacity = fixed}, as the option {@code
 * --gossip-rate} does. A file that lists every key states neither its defaults nor its staleness
 * target, which a run derives and stores. Immutable.
 */
final class StatedRate {
  private static final int UNSTATED = -1;
  private static final int IN_FILE = 0;
  private static final int IN_OVERRIDE = 1;

  private final List<Config> layers;
  private final Settings settings;
  private final int rate;
  private final int capacity;
  private final int target;

  /**
   * @param layers the user's file and each override, in ascending priority
   * @param isFileStored whether the file is that of a stored run, whose rate has had its effect
   */
  StatedRate(List<Config> layers, boolean isFileStored) {
    this.layers = layers;
    settings = new Settings(SettingLayers.merge(layers));
    int placeOfRate = placeOf(Keys.GOSSIP_RATE);
    rate = isFileStored && placeOfRate == IN_FILE ? UNSTATED : placeOfRate;
    capacity = placeOf(Keys.CAPACITY);
    target = placeOf(Keys.STALENESS_TARGET);
  }

  private int placeOf(Key<?> key) {
    for (int layer = layers.size() - 1; layer >= 0; layer--) {
      if (SettingLayers.textIn(layers.get(layer), key.name()).isPresent()) {
        boolean isListed = isDefault(key) || key.equals(Keys.STALENESS_TARGET);
        boolean isOpen =
            settings.text(key.name()).equals(Key.AUTO)
                || (isListed && SettingLayers.listsEveryKey(layers.get(layer)));
        return isOpen ? UNSTATED : Math.min(layer, IN_OVERRIDE);
      }
    }
    return UNSTATED;
  }

  private boolean isDefault(Key<?> key) {
    String text = settings.text(key.name());
    return key.equals(Keys.GOSSIP_RATE)
        ? NumberUtils.toDouble(text, Double.NaN) == 0
        : text.equals(key.defaultText());
  }

  private boolean selectsFixed() {
    return capacity == UNSTATED && rate > target;
  }

  /** Returns the layers, with one more if the rate selects the policy. */
  List<Config> layers() {
    Config fixed = ConfigFactory.parseMap(Map.of(Keys.CAPACITY.name(), "fixed"));
    return selectsFixed() ? Stream.concat(layers.stream(), Stream.of(fixed)).toList() : layers;
  }

  /**
   * Refuses a rate that the staleness law would ignore. An override may still select the law in
   * place of a file's rate.
   */
  void requireNoContradiction() {
    if (!selectsFixed()
        && isDefault(Keys.CAPACITY)
        && !isDefault(Keys.GOSSIP_RATE)
        && rate != UNSTATED
        && rate >= Math.max(capacity, target)) {
      throw settings.refused(
          Keys.GOSSIP_RATE.name(),
          "contradicts %s, under which the rate follows from the staleness law; remove one of the two, or set gossip.capacity = fixed"
              .formatted(
                  capacity == UNSTATED ? "gossip.staleness-target" : "gossip.capacity = law"));
    }
  }
}
