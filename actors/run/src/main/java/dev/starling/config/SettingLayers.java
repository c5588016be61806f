package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.data.NearestName;
import dev.starling.keys.Keys;
import dev.starling.python.PythonCode;
import dev.starling.python.StoredCode;
import dev.starling.rundir.RunDirectory;
import dev.starling.stored.RunMigration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges the defaults, the user's file and the overrides, and rejects unknown keys. Values are
 * validated elsewhere.
 */
final class SettingLayers {
  /** The block that is passed to Akka unchecked. */
  static final String AKKA = "akka";

  /** Parsed once, because an experiment loads thousands of configurations. */
  private static final Config DEFAULTS =
      ConfigFactory.parseString(
          Keys.all().stream()
              .map(key -> key.name() + " = " + ConfigReference.defaultLiteral(key))
              .collect(Collectors.joining("\n")));

  /** Every proper prefix of a key's path. */
  private static final Set<String> SECTIONS = sections();

  private SettingLayers() {}

  /** Returns the user's file and each override, in ascending priority. */
  static List<Config> read(Optional<Path> file, List<String> overrides) {
    List<Config> layers = new ArrayList<>();
    layers.add(file.map(SettingLayers::readFile).orElse(ConfigFactory.empty()));
    overrides.forEach(text -> layers.add(withoutStoredKeys(override(text))));
    return layers;
  }

  /** Replaces the file's own algorithm with gossip, without the keys that gossip might refuse. */
  static List<Config> withoutOwnAlgorithm(List<Config> layers) {
    if (textIn(merge(layers), AlgorithmKeys.NAME).filter(AlgorithmSettings::isCustom).isEmpty()) {
      return layers;
    }
    Config file = resolved(layers.get(0));
    for (String path : List.of(AlgorithmKeys.BLOCK, "gossip", "faults", "run.topology")) {
      file = file.withoutPath(path);
    }
    Config replaced = override(AlgorithmKeys.NAME + "=gossip").withFallback(file);
    return Stream.concat(Stream.of(replaced), layers.stream().skip(1)).toList();
  }

  /** Merges the layers over the defaults. */
  static Config merge(List<Config> layers) {
    Config config = DEFAULTS;
    for (Config layer : layers) {
      config = layer.withFallback(config);
    }
    config = resolved(config);
    requireKnown(config.root(), "");
    return TableKeys.withListsAsText(config);
  }

  private static Set<String> sections() {
    Set<String> sections = new HashSet<>();
    for (String name : Keys.names()) {
      for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
        sections.add(name.substring(0, dot));
      }
    }
    return Set.copyOf(sections);
  }

  /**
   * Returns whether a file is complete, as a stored configuration and the template of {@code
   * starling config} are.
   */
  static boolean listsEveryKey(Config file) {
    // Later releases have more keys; all have these, from the first, a middle and the last section.
    return Stream.of(Keys.LEARNERS, Keys.STEP_TIME, Keys.OUTPUT_DIRECTORY)
        .allMatch(key -> textIn(file, key.name()).isPresent());
  }

  /** Returns the value that one layer gives a key. */
  static Optional<String> textIn(Config layer, String key) {
    try {
      return layer.hasPath(key) ? Optional.of(layer.getAnyRef(key).toString()) : Optional.empty();
    } catch (ConfigException.NotResolved substitution) {
      // The file sets the key by a reference, which only the merged layers resolve.
      return Optional.of("");
    }
  }

  static Config readStored(RunDirectory directory) {
    return RunMigration.ofRun(resolved(parse(directory.config())));
  }

  /**
   * Refuses Python code that only a stored run's file names, unless the user trusts it.
   *
   * @param layers that file, and then the user's overrides
   */
  static void requireTrust(Path file, List<Config> layers) {
    requireTrust(file, layers, Keys.MODEL.name(), PythonCode.PREFIX);
    requireTrust(file, layers, AlgorithmKeys.NAME, PythonCode.PREFIX);
  }

  /** Checks one key, whose value is code if it has {@code prefix}. */
  static void requireTrust(Path file, List<Config> layers, String key, String prefix) {
    String value = textIn(merge(layers), key).orElse("");
    if (value.contains(prefix)
        && layers.stream().skip(1).allMatch(layer -> textIn(layer, key).isEmpty())) {
      StoredCode.requireTrust(file, value, "");
    }
  }

  private static Config readFile(Path file) {
    Config config = parse(file);
    if (!listsEveryKey(config)) {
      return withoutStoredKeys(config);
    }
    return RunMigration.isConfigOfRun(file)
        // The file starts a new run, which has no checkpoints that could lack knots.
        ? RunMigration.ofRun(resolved(config)).withoutPath(Keys.EXTEND_KNOTS.name())
        : RunMigration.ofCompleteFile(config);
  }

  /** Lets a user state today's rules, which changes nothing, and refuses any others. */
  private static Config withoutStoredKeys(Config layer) {
    Config rest = layer;
    for (Map.Entry<String, List<String>> today : RunMigration.keysOfStoredRuns().entrySet()) {
      String key = today.getKey();
      Optional<String> value = textIn(layer, key).filter(text -> !text.isEmpty());
      if (value.isPresent() && !today.getValue().contains(value.get())) {
        throw new Settings(layer)
            .refused(key, "only a stored run keeps the rules of an earlier release; remove it");
      }
      rest = textIn(layer, key).isPresent() ? rest.withoutPath(key) : rest;
    }
    return rest;
  }

  private static Config parse(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new RunConfigException("there is no configuration file " + file);
    }
    try {
      return ConfigFactory.parseFile(
          file.toFile(),
          ConfigParseOptions.defaults().setSyntax(ConfigSyntax.CONF).setAllowMissing(false));
    } catch (ConfigException e) {
      throw Place.unreadable(e, "");
    }
  }

  private static Config resolved(Config config) {
    try {
      return config.resolve();
    } catch (ConfigException e) {
      throw Place.unreadable(e, "");
    }
  }

  private static Config override(String text) {
    return OverrideValue.set(ConfigFactory.empty(), text, "run.learners=8");
  }

  private static void requireKnown(ConfigObject tree, String path) {
    // Check in file order, because users fix the first error first.
    List<Map.Entry<String, ConfigValue>> entries =
        tree.entrySet().stream()
            .sorted(
                Comparator.comparingInt((Map.Entry<String, ConfigValue> entry) ->
                        entry.getValue().origin().lineNumber())
                    .thenComparing(Map.Entry::getKey))
            .toList();
    for (Map.Entry<String, ConfigValue> entry : entries) {
      String name = ConfigUtil.joinPath(entry.getKey());
      requireKnown(entry.getValue(), path.isEmpty() ? name : path + "." + name);
    }
  }

  private static void requireKnown(ConfigValue value, String key) {
    boolean branches = value.valueType() == ConfigValueType.OBJECT;
    String place = Place.prefix(value.origin());
    if (key.equals(AKKA) || SECTIONS.contains(key)) {
      if (!branches) {
        throw new RunConfigException(
            place + key + " is a section: write " + key + " { … } with its keys inside");
      }
      if (!key.equals(AKKA)) {
        requireKnown((ConfigObject) value, key);
      }
    } else if (Keys.find(key).isEmpty() && !AlgorithmKeys.isSetting(key)) {
      throw new RunConfigException(
          "%sunknown key %s; did you mean %s?"
              .formatted(place, key, NearestName.mostSimilar(key, Keys.names())));
    } else if (branches || value.valueType() == ConfigValueType.NULL) {
      throw new RunConfigException(
          place + key + " needs a value, such as " + Settings.exampleOf(key));
    }
  }
}
