package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.Setting;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.python.PythonCode;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelFinder;
import dev.starling.stored.RunMigration;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration of a run: the defaults, then the user's file, then the overrides. It is read
 * once and validated as a whole, so that errors are reported before anything starts. {@link Keys}
 * declares the keys. Immutable.
 */
public final class RunConfig {
  private static final String NOBODY = "none";
  private static final List<String> TLS =
      List.of("cluster.tls.key", "cluster.tls.certificate", "cluster.tls.authority");

  private final List<Config> layers;
  private final boolean followsCores;
  private final boolean fitsStages;
  private final boolean fitsWeighting;
  private final Settings settings;
  private final AlgorithmKeys algorithm;
  private final Map<String, DerivedValue> derived = new HashMap<>();

  /** Has a placeholder id until the caller names the run. */
  private final RunDescription run;

  /**
   * @param layers the user's file and each override, in ascending priority
   * @param resolver derives the values that these layers leave open
   * @param recorded the derived values of a stored run
   */
  private RunConfig(List<Config> layers, Resolver resolver, List<DerivedValue> recorded) {
    this.layers = List.copyOf(layers);
    Sharding.requirePossible(resolver.given(), resolver.data());
    Settings resolved = resolver.settings();
    algorithm = new AlgorithmKeys(resolved, layers);
    settings = resolved.with(AlgorithmKeys.NAME, algorithm.spec().name());
    Stream.concat(recorded.stream(), resolver.derived().stream())
        .forEach(value -> derived.put(value.key(), value));
    run = new DescriptionReader(settings, algorithm, resolver).read();
    requireValid();
    followsCores = !resolver.isStated(Keys.LEARNERS) && LearnerRules.mayFollowCores(run, settings);
    fitsStages =
        run.isStaged() && run.stageNodes().isEmpty() && !resolver.isStated(Keys.STAGE_LAYERS);
    fitsWeighting = WeightingRule.mayFollowCores(run, resolver);
  }

  /**
   * Reads and validates a configuration.
   *
   * @param file HOCON or JSON with the keys that differ from the defaults; the {@code config.conf}
   *     of a stored run is migrated. That name alone makes its Python code need the user's trust
   * @param overrides such as {@code run.model=mlp:64}; the last one for a key wins
   * @throws RunConfigException with a one-line message if the configuration is invalid
   */
  public static RunConfig load(Optional<Path> file, List<String> overrides) {
    List<Config> layers = SettingLayers.read(file, overrides);
    if (file.isPresent() && file.get().endsWith("config.conf")) {
      SettingLayers.requireTrust(file.get(), layers);
      SettingLayers.requireTrust(file.get(), layers, Keys.SOURCE.name(), "dataset:");
    }
    StatedRate rate = new StatedRate(layers, file.filter(RunMigration::isConfigOfRun).isPresent());
    rate.requireNoContradiction();
    return ofNewRun(rate.layers());
  }

  static RunConfig ofNewRun(List<Config> layers) {
    RunConfig config = of(layers, Optional.empty());
    if (SourceSpec.parse(config.text(Keys.SOURCE.name())).has(ReadingVersion.OPTION)) {
      throw config.settings.refused(
          Keys.SOURCE.name(),
          "only starling evaluate reads a file by the rules of an earlier release; remove the option reading");
    }
    return config;
  }

  /**
   * Like {@link #load}, but the source may name the rules by which an old model's data were read. A
   * user's algorithm is replaced, so that its code neither runs nor needs to be there.
   */
  public static RunConfig loadToEvaluate(Optional<Path> file, List<String> overrides) {
    List<Config> layers = SettingLayers.withoutOwnAlgorithm(SettingLayers.read(file, overrides));
    file.ifPresent(stored -> SettingLayers.requireTrust(stored, layers));
    return of(layers, Optional.empty());
  }

  /**
   * Reads the configuration of a stored run of any release, with the reasons that it records.
   *
   * @throws RunConfigException as {@link #load}
   */
  public static RunConfig open(RunDirectory directory) {
    return open(directory, DataDownload.NONE);
  }

  /** Like {@link #open(RunDirectory)}, and fetches data that are no longer on this machine. */
  public static RunConfig open(RunDirectory directory, DataDownload download) {
    Config stored = SettingLayers.readStored(directory);
    SettingLayers.requireTrust(directory.config(), List.of(stored));
    List<DerivedValue> recorded = new ArrayList<>();
    stored
        .entrySet()
        .forEach(entry ->
            entry
                .getValue()
                .origin()
                .comments()
                .forEach(comment ->
                    DerivedValue.ofComment(
                            entry.getKey(), entry.getValue().unwrapped().toString(), comment)
                        .ifPresent(recorded::add)));
    List<Config> layers =
        List.of(
            download
                .sourceOfCopy(List.of(stored))
                .map(source ->
                    stored.withValue(Keys.SOURCE.name(), ConfigValueFactory.fromAnyRef(source)))
                .orElse(stored));
    return new RunConfig(layers, new Resolver(layers, Optional.empty()), recorded);
  }

  static RunConfig of(List<Config> layers, Optional<SiteConfig.Survey> sites) {
    return new RunConfig(layers, new Resolver(layers, sites), List.of());
  }

  /**
   * Returns the configuration for a start in real time. If the learners follow the cores, their
   * number and all values that depend on it are derived anew. So are the cut of pipeline stages and
   * {@code steps.weighting}.
   *
   * @param hardware called only if the run {@link #followsHardware}
   */
  public RunConfig on(Supplier<Hardware> hardware) {
    if (!followsHardware()) {
      return this;
    }
    Resolver resolver = new Resolver(layers, Optional.empty());
    if (followsCores) {
      resolver.fitLearners(hardware.get(), run);
    } else if (fitsStages) {
      resolver.fitStages(hardware.get(), run);
    } else {
      resolver.fitWeighting(hardware.get(), run);
    }
    return new RunConfig(layers, resolver, List.of());
  }

  /** Returns whether {@link #on} may change the configuration. */
  public boolean followsHardware() {
    return followsCluster() || fitsWeighting;
  }

  /** Returns whether {@link #on} may change the configuration of a run on a cluster. */
  public boolean followsCluster() {
    return followsCores || fitsStages;
  }

  /** Returns whether the number of learners depends on the hardware that {@link #on} is given. */
  public boolean followsCores() {
    return followsCores;
  }

  /** Returns the values that Starling chose, in the order of {@link Keys}. */
  public List<DerivedValue> derived() {
    return Keys.names().stream().filter(derived::containsKey).map(derived::get).toList();
  }

  /** Returns the values that another key selected, and {@code gossip.control} if it is off. */
  public List<DerivedValue> announced() {
    Stream<DerivedValue> switchedOff =
        Stream.of(
                new DerivedValue(
                    Keys.CONTROL.name(),
                    ControlRules.OFF,
                    "no controller holds the staleness target between machines",
                    true))
            .filter(off ->
                settings.get(Keys.CONTROL).equals(off.value()) && !derived.containsKey(off.key()));
    return Stream.concat(derived().stream().filter(DerivedValue::isAnnounced), switchedOff)
        .toList();
  }

  /** Returns the run's description, with a placeholder for its id. */
  public RunDescription describe() {
    return run;
  }

  public RunDescription describe(String runId) {
    return run.withId(runId);
  }

  /** Returns the keys that only the simulator reads. */
  public VirtualConfig virtual() {
    return new VirtualConfig(settings);
  }

  /** Returns a key's stated, derived or default value, as a user would type it. */
  public String text(String key) {
    return settings.text(key);
  }

  public String clusterName() {
    return settings.get(Keys.CLUSTER_NAME);
  }

  /** Returns the address at which other nodes reach this node. */
  public String clusterHost() {
    return settings.get(Keys.CLUSTER_HOST);
  }

  /** Returns the port of the control plane; 0 picks a free port. */
  public int clusterPort() {
    return settings.get(Keys.CLUSTER_PORT);
  }

  /** Returns the number of worker threads; empty for {@code auto}. */
  public OptionalInt lanes() {
    return settings.unlessAuto(Keys.LANES).map(OptionalInt::of).orElse(OptionalInt.empty());
  }

  /** Returns the media driver's directory; empty for {@code auto}. */
  public Optional<Path> aeronDirectory() {
    return settings.unlessAuto(Keys.AERON_DIRECTORY).map(text -> path("aeron.directory", text));
  }

  /** Returns the TLS files of the control plane; empty if TLS is disabled. */
  public Optional<TlsFiles> tls() {
    List<String> absent = TLS.stream().filter(key -> settings.text(key).isEmpty()).toList();
    if (absent.size() == TLS.size()) {
      return Optional.empty();
    }
    if (!absent.isEmpty()) {
      String set = TLS.stream().filter(key -> !absent.contains(key)).findFirst().orElseThrow();
      throw settings.refused(set, "needs " + String.join(" and ", absent) + " beside it");
    }
    return Optional.of(new TlsFiles(tlsFile(0), tlsFile(1), tlsFile(2)));
  }

  private Path tlsFile(int index) {
    return path(TLS.get(index), settings.text(TLS.get(index)));
  }

  /** Returns the run directory; empty for {@code auto}. */
  public Optional<Path> outputDirectory() {
    return settings.unlessAuto(Keys.OUTPUT_DIRECTORY).map(text -> path("output.directory", text));
  }

  /** Returns whether the plots and report.html are rendered after the run. */
  public boolean isReportDrawn() {
    return settings.get(Keys.OUTPUT_REPORT);
  }

  /** Returns the learner whose inputs are recorded in real time, if any. */
  public OptionalInt recordedLearner() {
    if (settings.get(Keys.RECORDED_LEARNER).equals(NOBODY)) {
      return OptionalInt.empty();
    }
    String key = Keys.RECORDED_LEARNER.name();
    if (run.privacy().isEnabled()) {
      throw settings.refused(
          key, "a learner with secure noise (privacy.epsilon) cannot be replayed");
    }
    int last = run.learners() - 1;
    return OptionalInt.of(
        settings
            .integer(key)
            .filter(learner -> learner >= 0 && learner <= last)
            .orElseThrow(
                () -> settings.refused(key, "must be a whole number in [0, " + last + "]")));
  }

  /** Returns whether the user has set {@code run.updates} to a number above 0. */
  public boolean statesUpdates() {
    return run.limits().updates() > 0 && !derived.containsKey(Keys.UPDATES.name());
  }

  public boolean baselinesEnabled() {
    return settings.get(Keys.BASELINES_ENABLED);
  }

  /** Returns the baseline cache's directory; empty for that in the user's cache. */
  public Optional<Path> baselineCache() {
    String text = settings.get(Keys.BASELINES_CACHE);
    return text.isEmpty() ? Optional.empty() : Optional.of(path("bounds.cache", text));
  }

  /**
   * Returns the user's {@code akka} block, with {@code akka} at its root; empty if there is none.
   */
  public Config akka() {
    return settings.config().withOnlyPath(SettingLayers.AKKA);
  }

  /** Returns the files and folders that the run reads, by "KEY = VALUE" of the key naming them. */
  public Map<String, List<Path>> inputFiles() {
    Map<String, List<Path>> files = new LinkedHashMap<>();

    String name =
        Stream.of("data.source", "data.validation", "data.test", "data.schema")
            .filter(key -> !text(key).isEmpty())
            .map(key -> key + " = " + text(key))
            .collect(Collectors.joining(", "));
    files.put(name, run.data().here().files());
    for (String key : List.of("run.topology", "run.model", "churn.trace", "data.split")) {
      files.put(
          key + " = " + text(key),
          FilePaths.named(key, text(key)).map(List::of).orElseGet(() -> codeOf(text(key))));
    }
    files.put(
        "algorithm.name = " + text("algorithm.name"), codeOf(run.gossip().algorithm().name()));
    if (!run.from().isEmpty()) {
      ModelFinder model = ModelFinder.of(Path.of(run.from()));
      files.put(
          "run.from = " + text("run.from"),
          Stream.concat(Stream.of(model.theta()), model.description().stream()).toList());
    }
    files.values().removeIf(List::isEmpty);
    return files;
  }

  /** Returns the files of a user's model or algorithm; none for any other name. */
  private static List<Path> codeOf(String name) {
    if (name.startsWith(AlgorithmSettings.CLASS_PREFIX)) {
      return ClassFiles.of(name.substring(AlgorithmSettings.CLASS_PREFIX.length()));
    }
    return PythonCode.isNamedBy(name)
        ? PythonCode.parse(FilePaths.absolute("run.model", name)).files()
        : List.of();
  }

  /** Returns the settings that have no effect under a command. */
  public List<IdleKey> idleKeys(RunCommand command) {
    return new IdleKeys(settings, layers, algorithm, run).under(command, run.limits().seconds());
  }

  /** Returns the warnings of {@link #idleKeys}. */
  public List<String> warnings(RunCommand command) {
    return idleKeys(command).stream().map(IdleKey::warning).toList();
  }

  /** Returns the further warnings that follow from the length of the finished run. */
  public List<String> warningsAfter(RunCommand command, double seconds) {
    List<String> named = idleKeys(command).stream().map(IdleKey::key).toList();
    return new IdleKeys(settings, layers, algorithm, run)
        .under(command, seconds).stream()
            .filter(idle -> !named.contains(idle.key()))
            .map(IdleKey::warning)
            .toList();
  }

  /**
   * Rejects settings that only the simulator supports.
   *
   * @throws RunConfigException naming the key
   */
  public void requireRealTime() {
    if (run.churn().changesSpeeds() && !run.clock().isPaced()) {
      throw settings.refused(
          settings.get(Keys.CHURN_EVENTS).contains("speed") ? "churn.events" : "churn.trace",
          "a learner with a natural clock goes as fast as the machine; speed changes in real time require clock.kind = paced");
    }
  }

  /**
   * Rejects node-local data, for a command that starts its own nodes.
   *
   * @throws RunConfigException naming the key
   */
  public void requireSharedData() {
    requireShared(run, settings);
  }

  static void requireShared(RunDescription run, Settings settings) {
    if (run.data().placement().isLocal()) {
      throw settings.refused(
          "data.placement",
          "requires a long-running cluster whose nodes were started with their own data"
              + " (--data): submit the run with starling train --cluster HOST");
    }
  }

  /**
   * Renders all keys as HOCON, in the order of {@link Keys}, with the reason for each derived value
   * as a comment. Paths are absolute, so the result can be loaded from any directory.
   */
  public String render() {
    StringBuilder text = new StringBuilder();
    String section = "";
    for (Key<?> declared : Keys.all()) {
      String key = declared.name();
      int dot = key.indexOf('.');
      if (!key.substring(0, dot).equals(section)) {
        text.append(section.isEmpty() ? "" : "}\n\n");
        section = key.substring(0, dot);
        text.append(section).append(" {\n");
      }
      if (derived.containsKey(key)) {
        text.append("  # ").append(derived.get(key).comment().replaceAll("\\R", " ")).append('\n');
      }
      text.append("  ").append(key, dot + 1, key.length()).append(" = ");
      text.append(rendered(declared)).append('\n');
      if (key.equals(AlgorithmKeys.NAME)) {
        for (AlgorithmSettings.Value value : algorithm.values().values()) {
          text.append("  %s = %s\n".formatted(value.name(), Setting.format(value.number())));
        }
      }
    }
    return text.append("}\n").append(renderedAkka()).toString();
  }

  Collection<AlgorithmSettings.Value> algorithmValues() {
    return algorithm.values().values();
  }

  boolean hasGossipClock() {
    return algorithm.spec().timing() == AlgorithmSettings.Timing.GOSSIP;
  }

  /** Returns the value of a key as {@link #render} does, without quotes. */
  String rendered(String key) {
    return Keys.named(key).type() == Key.Type.NUMBERS
        ? settings.numbers(key).toString()
        : FilePaths.absolute(key, settings.text(key));
  }

  private String rendered(Key<?> key) {
    String text = rendered(key.name());
    return key.isNumber() || key.type() == Key.Type.BOOLEAN || key.type() == Key.Type.NUMBERS
        ? text
        : ConfigUtil.quoteString(text);
  }

  private String renderedAkka() {
    Config akka = akka();
    return akka.isEmpty()
        ? ""
        : "\n"
            + akka.root()
                .render(ConfigRenderOptions.defaults().setOriginComments(false).setJson(false));
  }

  private Path path(String key, String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new RunConfigException(settings.refused(key, "must be a path").getMessage(), e);
    }
  }

  private void requireValid() {
    requireText("cluster.name", clusterName());
    requireText("cluster.host", clusterHost());
    requireText("aeron.directory", settings.get(Keys.AERON_DIRECTORY));
    requireText("output.directory", settings.get(Keys.OUTPUT_DIRECTORY));
    clusterPort();
    lanes();
    tls();
    aeronDirectory();
    outputDirectory();
    recordedLearner();
    baselineCache();
    settings.requireTypes();
  }

  private void requireText(String key, String text) {
    if (text.isBlank()) {
      throw settings.refused(key, "must not be empty");
    }
  }
}
