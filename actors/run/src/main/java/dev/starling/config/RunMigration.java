package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.source.DataSources;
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
  /**
   * The behaviour version of new runs. Versions 4 and 5 changed only defaults; 5 introduced the
   * exchange between machines. Version 6 introduced primal gossip, and corrected two cases in which
   * exchanges kept learners from training. {@link Keys#BEHAVIOUR} selects the other rules that it
   * changed.
   */
  public static final int CURRENT_VERSION = 6;

  /** Precedes the behaviour version in its line. */
  public static final String VERSION_PREFIX = "behaviour-version ";

  /** Values that reproduce the behaviour of the releases before each key existed. */
  private static final Config BEFORE_THE_KEYS =
      ConfigFactory.parseString(
          """
          data.reading = 1
          clock.lead = 0
          run.behaviour = 5
          run.normalizer = ignore
          run.stage-layers = balanced
          algorithm.name = gossip
          gossip.control = off
          gossip.between-machines = push
          """);

  /** Version 3 fitted the weight decay to no larger table. */
  private static final long SMALL_TABLE_BYTES = 2_000_000;

  private static final String WARMUP = "algorithm.warmup";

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
   * Adds what the stored configuration took for granted. Behaviour version 1 had fixed timeouts,
   * and computed LeNet in DL4J. Versions 1 and 2 had no drift limit in anchored gossip. Up to
   * version 3, simulated machines used UDP. Up to version 5, anchored gossip had no warm-up.
   */
  static Config migrate(Config stored, RunDirectory directory) {
    Config config = stored.withFallback(BEFORE_THE_KEYS);
    // An interrupted run has no versions.txt; gossip.timeout came with version 2.
    boolean isFinished = Files.exists(directory.versions());
    int version =
        isFinished
            ? version(directory.versions())
            : stored.hasPath(Keys.GOSSIP_TIMEOUT.name()) ? 2 : 1;
    Settings settings = new Settings(SettingLayers.merge(List.of(config)));
    String algorithm = settings.get(Keys.ALGORITHM);
    Map<String, Object> former = new HashMap<>();
    if (version <= 2
        && algorithm.equals(AlgorithmSettings.ANCHORED_GOSSIP)
        && !stored.hasPath("algorithm.max-drift")) {
      former.put("algorithm.max-drift", 0);
    }
    if (algorithm.equals(AlgorithmSettings.ANCHORED_GOSSIP) && !stored.hasPath(WARMUP)) {
      former.put(WARMUP, 0);
    }
    if (version == 1 && settings.get(Keys.GOSSIP_TIMEOUT) == 0) {
      AlgorithmSpec spec =
          settings.checked(AlgorithmKeys.NAME, () -> AlgorithmKeys.lookUp(algorithm));
      if (spec.timing() == Timing.SYNCHRONOUS) {
        former.put(Keys.GOSSIP_TIMEOUT.name(), "50ms");
      } else if (spec.has(AlgorithmSpec.Capability.PAIRWISE_EXCHANGE)
          || settings.get(Keys.PROTOCOL).equals("exchange")) {
        former.put(Keys.GOSSIP_TIMEOUT.name(), "1s");
      }
    }
    if (version == 1 && settings.get(Keys.MODEL).equals("lenet")) {
      former.put(Keys.MODEL.name(), "lenet:dl4j");
    }
    if (settings.get(Keys.MACHINES) > 0 && !stored.hasPath(Keys.MACHINE_TRANSPORT.name())) {
      former.put(Keys.MACHINE_TRANSPORT.name(), "udp");
    }
    return ConfigFactory.parseMap(former).withFallback(config);
  }

  /**
   * Resolves the keys of an experiment's run as a behaviour version did. An experiment stores no
   * resolved configuration, so its remaining runs need the defaults of its finished ones.
   */
  public static RunConfig withDefaultsOf(int version, List<String> overrides) {
    List<String> all = new ArrayList<>(overrides);
    if (version <= 5) {
      all.add(0, "run.behaviour=5");
    }
    if (version == 4 || version == 5) {
      all.add(0, "data.reading=4");
    }
    keepFormerAlgorithm(all);
    if (version == 5) {
      all.add(0, "gossip.max-staleness=0");
      if (resolverOf(all).get(Keys.ALGORITHM).equals(AlgorithmSettings.ANCHORED_GOSSIP)) {
        all.add(0, WARMUP + "=0");
      }
    }
    if (version <= 4) {
      all.add(0, "gossip.between-machines=push");
    }
    return version <= 3 ? withDefaultsOfVersion3(all) : RunConfig.load(Optional.empty(), all);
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
    List<String> all = new ArrayList<>(List.of("data.reading=3", "machines.transport=udp"));
    all.addAll(overrides);
    Settings given = new Settings(SettingLayers.merge(SettingLayers.read(Optional.empty(), all)));
    RunConfig current = RunConfig.load(Optional.empty(), all);
    if (given.get(Keys.DP_EPSILON) > 0 || keepsCurrentSteps(given, current.describe())) {
      return current;
    }
    // Version 2 of the reading fits no default to the rows.
    List<String> unfitted = Stream.concat(all.stream(), Stream.of("data.reading=2")).toList();
    OptimizerSettings former =
        RunConfig.load(Optional.empty(), unfitted).describe().steps().optimizer();
    double plainRate =
        LearningRates.plainDefault(former.rule(), DataSources.isTable(given.get(Keys.SOURCE)));
    all.add("steps.optimizer=" + former.rule().name().toLowerCase(Locale.ROOT));
    all.add("steps.size=" + given.unlessAuto(Keys.STEP_SIZE).orElse(plainRate));
    all.add("steps.weight-decay=" + former.weightDecay());
    return RunConfig.load(Optional.empty(), all);
  }

  /** Returns false where version 3 fell back to the plain learning rate and weight decay. */
  private static boolean keepsCurrentSteps(Settings given, RunDescription run) {
    String source = given.get(Keys.SOURCE);
    boolean statesOptimizer = given.unlessAuto(Keys.OPTIMIZER).isPresent();
    boolean statesRate =
        given.unlessAuto(Keys.STEP_SIZE).isPresent() || given.unlessAuto(Keys.MOMENTUM).isPresent();
    if (DataSources.isLibsvm(source)) {
      return !statesRate
          && !run.model().startsWith("mlp")
          && !given.text(Keys.OPTIMIZER.name()).equals("adam");
    }
    if (DataSources.isTable(source)) {
      return !statesRate
          && !statesOptimizer
          && (Partitioners.isBySite(run.data().split())
              || DataSources.isSmallTable(source, SMALL_TABLE_BYTES));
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
  public static int version(Path file) {
    return lines(file).stream()
        .filter(line -> line.matches(VERSION_PREFIX + "\\d{1,9}"))
        .mapToInt(line -> Integer.parseInt(line.substring(VERSION_PREFIX.length())))
        .findFirst()
        .orElse(1);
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
