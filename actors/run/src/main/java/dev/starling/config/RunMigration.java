package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.change.Behaviour;
import dev.starling.change.Change;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.source.DataSource;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.run.LearningRates;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Migrates the configuration of a stored run, so that it describes the run as it was. A stored
 * {@code config.conf} lists every key of its release, so a missing key is younger than the run.
 * {@code versions.txt} records the behaviour version. Stateless.
 */
public final class RunMigration {

  /** Precedes the behaviour version in its line. */
  public static final String VERSION_PREFIX = "behaviour-version ";

  /** Version 3 fitted the weight decay to no larger table. */
  private static final long SMALL_TABLE_BYTES = 2_000_000;

  private RunMigration() {}

  /** Returns whether a file is the configuration that a finished or interrupted run has written. */
  static boolean isConfigOfRun(Path file, Config content) {
    RunDirectory directory = RunDirectory.at(file.toAbsolutePath().getParent());
    return file.toAbsolutePath().equals(directory.config())
        && SettingLayers.listsEveryKey(content)
        && (lines(directory.versions()).stream().anyMatch(line -> line.startsWith("starling "))
            || lines(directory.resume()).contains("# For starling train --resume."));
  }

  /**
   * Adds what the stored configuration took for granted: the former default of each key that it
   * lacks, and the former meaning of the values that it has.
   */
  static Config migrate(Config stored, RunDirectory directory) {
    Map<String, String> absent = VersionKeys.beforeTheKeys();
    Settings settings =
        new Settings(SettingLayers.merge(List.of(ConfigFactory.parseMap(absent), stored)));
    // An interrupted run has no versions.txt; gossip.timeout came with version 2.
    boolean isFinished = Files.exists(directory.versions());
    Behaviour version =
        isFinished
            ? version(directory.versions())
            : stored.hasPath(Keys.GOSSIP_TIMEOUT.name())
                ? Behaviour.introducing(Change.ADAPTIVE_TIMEOUTS)
                : Behaviour.FIRST;
    String algorithm = settings.get(Keys.ALGORITHM);
    AlgorithmSpec spec =
        settings.checked(
            AlgorithmKeys.NAME,
            () ->
                AlgorithmKeys.lookUp(
                    algorithm.equals(Key.AUTO) ? AlgorithmSettings.GOSSIP.name() : algorithm));
    absent.keySet().removeIf(key -> AlgorithmKeys.isSetting(key) && !hasSetting(spec, key));
    if (settings.get(Keys.MACHINES) == 0) {
      // A key without effect would cause a warning.
      absent.remove(Keys.MACHINE_TRANSPORT.name());
    }
    Map<String, Object> former = new HashMap<>();
    if (!version.has(Change.DRIFT_LIMIT)
        && algorithm.equals(AlgorithmSettings.ANCHORED_GOSSIP)
        && !stored.hasPath("algorithm.max-drift")) {
      former.put("algorithm.max-drift", 0);
    }
    if (!version.has(Change.ADAPTIVE_TIMEOUTS) && settings.get(Keys.GOSSIP_TIMEOUT) == 0) {
      if (spec.timing() == Timing.SYNCHRONOUS) {
        former.put(Keys.GOSSIP_TIMEOUT.name(), "50ms");
      } else if (spec.has(AlgorithmSpec.Capability.PAIRWISE_EXCHANGE)
          || settings.get(Keys.PROTOCOL).equals("exchange")) {
        former.put(Keys.GOSSIP_TIMEOUT.name(), "1s");
      }
    }
    if (!version.has(Change.BUILT_IN_LENET) && settings.get(Keys.MODEL).equals("lenet")) {
      former.put(Keys.MODEL.name(), "lenet:dl4j");
    }
    return ConfigFactory.parseMap(former)
        .withFallback(stored)
        .withFallback(ConfigFactory.parseMap(absent));
  }

  private static boolean hasSetting(AlgorithmSpec algorithm, String key) {
    return algorithm.setting(key.substring(AlgorithmKeys.BLOCK.length() + 1)).isPresent();
  }

  /**
   * Resolves the keys of an experiment's run as a behaviour version did. An experiment stores no
   * resolved configuration, so its remaining runs need the defaults of its finished ones.
   */
  public static RunConfig withDefaultsOf(Behaviour version, List<String> overrides) {
    // Still older experiments resume with a warning that their results may differ.
    Map<String, String> defaults = VersionKeys.defaultsOf(version.nearestWith(Change.DRIFT_LIMIT));
    List<String> all = new ArrayList<>(overrides);
    // An experiment compares the last models of runs of equal length.
    defaults.putAll(Change.VALIDATION_DECIDES.formerDefaults());
    defaults.forEach(
        (key, value) -> {
          if (!AlgorithmKeys.isSetting(key)) {
            all.add(0, key + "=" + value);
          }
        });
    keepFormerAlgorithm(all);
    defaults.forEach(
        (key, value) -> {
          if (AlgorithmKeys.isSetting(key) && hasSetting(algorithmOf(all), key)) {
            all.add(0, key + "=" + value);
          }
        });
    return version.has(Change.WIDER_FITTED_DEFAULTS)
        ? RunConfig.load(Optional.empty(), all)
        : withDefaultsOfVersion3(all);
  }

  private static AlgorithmSpec algorithmOf(List<String> overrides) {
    Resolver resolver = resolverOf(overrides);
    String name = resolver.get(Keys.ALGORITHM);
    return resolver.given().checked(AlgorithmKeys.NAME, () -> AlgorithmKeys.lookUp(name));
  }

  /**
   * In an experiment, {@code auto} never means primal gossip, so that all splits share one method.
   */
  private static void keepFormerAlgorithm(List<String> overrides) {
    if (resolverOf(overrides).derives(Keys.ALGORITHM, AlgorithmSettings.PRIMAL_GOSSIP)) {
      // Of all conditions for an algorithm, only those of primal gossip include the split.
      List<String> skewed =
          Stream.concat(overrides.stream(), Stream.of("data.split=sorted")).toList();
      overrides.add(AlgorithmKeys.NAME + "=" + resolverOf(skewed).get(Keys.ALGORITHM));
    }
  }

  private static Resolver resolverOf(List<String> overrides) {
    return new Resolver(SettingLayers.read(Optional.empty(), overrides), Optional.empty());
  }

  private static RunConfig withDefaultsOfVersion3(List<String> overrides) {
    List<String> all = new ArrayList<>(overrides);
    Settings given = new Settings(SettingLayers.merge(SettingLayers.read(Optional.empty(), all)));
    RunConfig current = RunConfig.load(Optional.empty(), all);
    if (given.get(Keys.DP_EPSILON) > 0 || keepsCurrentSteps(given, current.describe())) {
      return current;
    }
    String reading = "data.reading=" + ReadingVersion.before(ReadingRule.STRATIFIED_SPLIT);
    List<String> unfitted = Stream.concat(all.stream(), Stream.of(reading)).toList();
    OptimizerSettings former =
        RunConfig.load(Optional.empty(), unfitted).describe().steps().optimizer();
    double plainRate =
        LearningRates.plainDefault(former.rule(), current.describe().data().here().isTable());
    all.add("steps.optimizer=" + former.rule().name().toLowerCase(Locale.ROOT));
    all.add("steps.size=" + given.unlessAuto(Keys.STEP_SIZE).orElse(plainRate));
    all.add("steps.weight-decay=" + former.weightDecay());
    return RunConfig.load(Optional.empty(), all);
  }

  /** Returns false where version 3 fell back to the plain learning rate and weight decay. */
  private static boolean keepsCurrentSteps(Settings given, RunDescription run) {
    DataSource source = DataSource.parse(given.get(Keys.SOURCE));
    boolean statesOptimizer = given.unlessAuto(Keys.OPTIMIZER).isPresent();
    boolean statesRate =
        given.unlessAuto(Keys.STEP_SIZE).isPresent() || given.unlessAuto(Keys.MOMENTUM).isPresent();
    if (source.isLibsvm()) {
      return !statesRate
          && !run.model().startsWith("mlp")
          && !given.text(Keys.OPTIMIZER.name()).equals("adam");
    }
    if (source.isTable()) {
      return !statesRate
          && !statesOptimizer
          && (Partitioners.isByClient(run.data().split())
              || (Files.isRegularFile(source.path())
                  && source.path().toFile().length() <= SMALL_TABLE_BYTES));
    }
    if (!run.gossip().algorithm().isAnchored()) {
      return !statesOptimizer;
    }
    long updates = run.limits().updates();
    boolean isAdam = run.steps().optimizer().rule() == OptimizerSettings.Rule.ADAM;
    return (updates == 0 || updates >= 100)
        && given.get(Keys.CAPACITY).equals("law")
        && run.gossip().stalenessTarget() <= 1
        && !(isAdam && RunRules.isIid(run.data().split(), given.get(Keys.PLACEMENT)));
  }

  /** Returns the behaviour version that a file records; 1 if it records none or does not exist. */
  public static Behaviour version(Path file) {
    return lines(file).stream()
        .filter(line -> line.matches(VERSION_PREFIX + "\\d{1,9}"))
        .map(line -> new Behaviour(Integer.parseInt(line.substring(VERSION_PREFIX.length()))))
        .findFirst()
        .orElse(Behaviour.FIRST);
  }

  private static List<String> lines(Path file) {
    try {
      // The file may be a user's own, in any encoding.
      return Files.isRegularFile(file)
          ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
          : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
