package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.PrimalAveraging;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.data.NearestName;
import dev.starling.keys.Keys;
import dev.starling.python.PythonCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Hands the block {@code algorithm} to the registry, as a name and a map of settings. This class is
 * all that the configuration knows about the algorithms' own settings. Immutable.
 */
public final class AlgorithmKeys {
  static final String BLOCK = "algorithm";
  static final String NAME = "algorithm.name";

  private static final String PREFIX = BLOCK + ".";
  private static final Pattern KEY = Pattern.compile("algorithm\\.[\\w-]+");

  private final AlgorithmSpec spec;
  private final AlgorithmSettings values;
  private final List<IdleKey> warnings = new ArrayList<>();

  /**
   * Reads and checks the block.
   *
   * @param layers the file and each override, in ascending priority
   * @throws RunConfigException naming the key and its place
   */
  AlgorithmKeys(Settings settings, List<Config> layers) {
    String name = settings.text(NAME);
    spec = settings.checked(NAME, () -> lookUp(name));
    Set<String> keys = settings.config().getObject(BLOCK).keySet();
    Map<String, String> given = new LinkedHashMap<>();
    for (String key : new TreeSet<>(keys)) {
      String path = PREFIX + key;
      String text = settings.text(path);
      boolean applies =
          AlgorithmSettings.COMMON_KEYS.contains(key) || spec.setting(key).isPresent();
      if (applies || !isOverridden(key, layers)) {
        check(key, text, settings.place(path));
        given.put(key, text);
      } else if (!text.equals(AlgorithmSpec.AUTO)) {
        warnings.add(settings.idle(path, spec.noSuchSetting()));
      }
    }
    if (spec.name().equals(AlgorithmSettings.PRIMAL_GOSSIP)
        && PythonCode.isNamedBy(settings.get(Keys.MODEL))) {
      // A gain acts like a higher learning rate, and a module's rate comes from a plain loop.
      given.merge(
          PrimalAveraging.MAX_GAIN.name(),
          "1",
          (stated, one) -> stated.equals(AlgorithmSpec.AUTO) ? one : stated);
    }
    values = spec.configure(given);
  }

  /**
   * Returns whether a key has the form of an algorithm's own setting, which the registry checks.
   */
  public static boolean isSetting(String key) {
    return KEY.matcher(key).matches()
        && !AlgorithmSettings.COMMON_KEYS.contains(key.substring(PREFIX.length()));
  }

  AlgorithmSpec spec() {
    return spec;
  }

  AlgorithmSettings values() {
    return values;
  }

  /** Returns one line for each setting that is tolerated but has no effect. */
  List<IdleKey> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Finds an algorithm by the name that a user typed.
   *
   * @throws RunConfigException with the nearest name, or with what is wrong with the class
   */
  public static AlgorithmSpec lookUp(String name) {
    Optional<AlgorithmSpec> found;
    try {
      found = AlgorithmRegistry.find(name);
    } catch (IllegalArgumentException e) {
      throw new RunConfigException(e.getMessage(), e);
    }
    List<String> names = AlgorithmRegistry.names();
    return found.orElseThrow(() ->
        new RunConfigException(
            "there is no algorithm '%s'%s; choose %s, or class:NAME or python:FILE.py:CLASS for your own"
                .formatted(name, NearestName.question(name, names), String.join(", ", names))));
  }

  private void check(String key, String text, String place) {
    try {
      spec.configure(Map.of(key, text));
    } catch (IllegalArgumentException e) {
      throw new RunConfigException(place + e.getMessage(), e);
    }
  }

  /**
   * Returns whether the key belongs to an algorithm that a lower layer names, as when a stored run
   * is repeated with another {@code --algorithm}.
   */
  private static boolean isOverridden(String key, List<Config> layers) {
    List<String> names = layers.stream().flatMap(layer -> textIn(layer, "name").stream()).toList();
    return names.stream()
        .filter(name -> !name.equals(names.getLast()))
        // Looking up a Python class would run code that the user has just replaced.
        .anyMatch(name -> PythonCode.isNamedBy(name) || declares(name, key));
  }

  private static boolean declares(String algorithm, String key) {
    try {
      return AlgorithmRegistry.find(algorithm).flatMap(each -> each.setting(key)).isPresent();
    } catch (IllegalArgumentException classMissing) {
      // The class is not run, so it need not be there; the key may well be one of its settings.
      return true;
    }
  }

  private static Optional<String> textIn(Config layer, String key) {
    return SettingLayers.textIn(layer, ConfigUtil.joinPath(BLOCK, key));
  }
}
