package dev.starling.stored;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.python.PythonCode;
import dev.starling.rundir.RecordedLines;
import dev.starling.rundir.RunDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates the configuration of any release into today's keys. A stored run keeps what its
 * checkpoints, its split and its model depend on, and otherwise goes on under today's rules. A
 * stored {@code config.conf} lists every key of its release, so an absent key is younger than the
 * run. Stateless.
 */
public final class RunMigration {
  /** The version of the learners' rules, which releases 0.5 to 0.7 recorded. */
  private static final String BEHAVIOUR = "run.behaviour";

  private static final int BEHAVIOUR_OF_0_7 = 8;
  private static final String READING_OF_0_7 = "7";
  private static final String READING_OF_0_8 = "8";

  /** The value of each key for a run that was stored before the key existed. */
  private static final Map<Key<?>, String> ABSENT =
      Map.ofEntries(
          Map.entry(Keys.READING, "1"),
          Map.entry(Keys.SHARDED, "off"),
          Map.entry(Keys.EXTEND_KNOTS, "false"),
          Map.entry(Keys.NORMALIZER, "ignore"),
          Map.entry(Keys.STAGE_LAYERS, "balanced"),
          Map.entry(Keys.MEAN_UPDATES, "2000"),
          Map.entry(Keys.KEEP_BEST, "off"),
          Map.entry(Keys.WEIGHTING, "rate"),
          Map.entry(Keys.WARMUP, "100"),
          Map.entry(Keys.LEAD, "0"),
          Map.entry(Keys.ALGORITHM, "gossip"),
          Map.entry(Keys.CONTROL, "off"),
          Map.entry(Keys.BETWEEN_MACHINES, "push"),
          Map.entry(Keys.MAX_STALENESS, "0"));

  /**
   * The settings that all algorithms shared in release 0.2, in the order of an experiment's
   * columns. Each became the one of the listed settings that the algorithm has.
   */
  private static final Map<String, List<String>> SHARED_SETTINGS = new LinkedHashMap<>();

  static {
    renamed(
        "every",
        "sync-period",
        "fragments",
        "search-rounds",
        "age-scale",
        "buffer-size",
        "broadcast-period",
        "pipeline-depth");
    renamed("outer-size", "outer-lr", "consensus-lr", "damping");
    renamed("outer-momentum", "momentum");
    renamed("share", "fanout-fraction", "fragment-fraction", "participation", "active-fraction");
    renamed("least-share", "min-participation");
    renamed("overlap", "overlap-updates");
    renamed("own-share", "local-weight");
  }

  private static final String SETTING = "algorithm.";

  private RunMigration() {}

  private static void renamed(String setting, String... successors) {
    SHARED_SETTINGS.put(
        SETTING + setting, Stream.concat(Stream.of(setting), Stream.of(successors)).toList());
  }

  /** Returns whether a finished or interrupted run has written a file as its configuration. */
  public static boolean isConfigOfRun(Path file) {
    RunDirectory directory = RunDirectory.at(file.toAbsolutePath().getParent());
    return file.toAbsolutePath().equals(directory.config())
        && (RecordedLines.after("starling ", directory.versions()).isPresent()
            || RecordedLines.of(directory.resume()).contains("# For starling train --resume."));
  }

  /** Migrates the resolved configuration of a stored run. Nothing else selects former rules. */
  public static Config ofRun(Config stored) {
    Map<String, Object> pinned = new HashMap<>();
    if (stored.hasPath(BEHAVIOUR) && stored.getInt(BEHAVIOUR) < BEHAVIOUR_OF_0_7) {
      pinned.put(Keys.SPLIT_BINS.name(), false);
    }
    // A run that was sharded says so, and former reading rules must not be sharded in a new way.
    if (has(stored, Keys.SHARDED, Key.AUTO)
        && !has(stored, Keys.READING, READING_OF_0_8)
        && !has(stored, Keys.READING, Keys.READING.defaultText())) {
      pinned.put(Keys.SHARDED.name(), "off");
    }
    Map<String, Object> absent = new HashMap<>();
    ABSENT.forEach((key, value) -> absent.put(key.name(), value));
    if (!stored.hasPath(Keys.OPTIMIZER.name()) && stored.hasPath(Keys.MOMENTUM.name())) {
      boolean hasMomentum = stored.getDouble(Keys.MOMENTUM.name()) > 0;
      absent.put(Keys.OPTIMIZER.name(), hasMomentum ? "momentum" : "sgd");
    }
    if (has(stored, Keys.ALGORITHM, "primal-gossip")) {
      // Its checkpoints hold the moving average that comes with a gain.
      absent.put(SETTING + "max-gain", 0);
    }
    return ConfigFactory.parseMap(pinned)
        .withFallback(withRenamedSettings(stored.withoutPath(BEHAVIOUR)))
        .withFallback(ConfigFactory.parseMap(absent));
  }

  /**
   * Migrates a file that lists every key, but is in no run directory: a copy of a stored
   * configuration, or the output of {@code starling config}. It starts a run under today's rules.
   */
  public static Config ofCompleteFile(Config file) {
    // Up to release 0.7, an empty directory was the default and no choice.
    boolean hasFormerDefault = file.hasPath(BEHAVIOUR) && has(file, Keys.CHECKPOINT_DIR, "");
    return withRenamedSettings(
        (hasFormerDefault ? file.withoutPath(Keys.CHECKPOINT_DIR.name()) : file)
            .withoutPath(BEHAVIOUR)
            .withoutPath(Keys.READING.name())
            .withoutPath(Keys.SPLIT_BINS.name())
            .withoutPath(Keys.EXTEND_KNOTS.name()));
  }

  /**
   * Returns the keys that only a stored run may set, each with the values that mean today's rules.
   */
  public static Map<String, List<String>> keysOfStoredRuns() {
    return Map.of(
        BEHAVIOUR,
        List.of(Key.AUTO, Integer.toString(BEHAVIOUR_OF_0_7)),
        Keys.READING.name(),
        List.of(Key.AUTO, READING_OF_0_7, READING_OF_0_8, Keys.READING.defaultText()),
        Keys.SPLIT_BINS.name(),
        List.of(Key.AUTO, Keys.SPLIT_BINS.defaultText()),
        Keys.EXTEND_KNOTS.name(),
        List.of(Key.AUTO, Keys.EXTEND_KNOTS.defaultText()));
  }

  /**
   * Migrates the {@code key=value} pairs of a run of an experiment. The experiment keeps its own
   * keys, because they name the columns of its stored rows.
   */
  public static List<String> ofExperiment(List<String> overrides) {
    List<String[]> pairs = overrides.stream().map(each -> each.split("=", 2)).toList();
    String algorithm =
        pairs.stream()
            .filter(pair -> pair.length == 2 && pair[0].strip().equals(Keys.ALGORITHM.name()))
            .map(pair -> pair[1].strip())
            .reduce(Key.AUTO, (earlier, later) -> later);
    List<String> migrated = new ArrayList<>();
    for (String[] pair : pairs) {
      if (pair.length == 2 && SHARED_SETTINGS.containsKey(pair[0].strip())) {
        successor(pair[0].strip(), algorithm).ifPresent(key -> migrated.add(key + "=" + pair[1]));
      } else {
        migrated.add(String.join("=", pair));
      }
    }
    return migrated;
  }

  /** Returns the former keys that an experiment may have, in the order of its columns. */
  public static List<String> sharedSettings() {
    return List.copyOf(SHARED_SETTINGS.keySet());
  }

  /** Renames the shared settings, and drops those that had no effect on the file's algorithm. */
  private static Config withRenamedSettings(Config file) {
    if (!file.isResolved() || !SHARED_SETTINGS.keySet().stream().allMatch(file::hasPath)) {
      return file;
    }
    Config migrated = file;
    for (String former : SHARED_SETTINGS.keySet()) {
      Config without = migrated.withoutPath(former);
      migrated =
          successor(former, file.getString(Keys.ALGORITHM.name()))
              .map(key -> without.withValue(key, file.getValue(former)))
              .orElse(without);
    }
    return migrated;
  }

  private static Optional<String> successor(String former, String algorithm) {
    // The local-weight of anchored gossip is another setting than that of diloco. No release with
    // these keys had Python algorithms, and looking one up would run its code.
    Optional<AlgorithmSpec> spec =
        Optional.of(algorithm)
            .filter(name -> !PythonCode.isNamedBy(name))
            .flatMap(AlgorithmRegistry::find)
            .filter(found -> !found.name().equals(AlgorithmSettings.ANCHORED_GOSSIP));
    return SHARED_SETTINGS.get(former).stream()
        .filter(name -> spec.flatMap(found -> found.setting(name)).isPresent())
        .findFirst()
        .map(name -> SETTING + name);
  }

  private static boolean has(Config stored, Key<?> key, String value) {
    return stored.hasPath(key.name()) && stored.getString(key.name()).equals(value);
  }
}
