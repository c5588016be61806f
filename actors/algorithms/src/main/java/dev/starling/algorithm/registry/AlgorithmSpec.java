package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.GraphRequirement;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.algorithm.custom.Metric;
import dev.starling.algorithm.robust.Attacks;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.check.Check;
import dev.starling.topology.ChangingTopology;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Declares one algorithm: everything that is known about it without an instance. The package's
 * fluent methods complete a declaration before it is registered; it is immutable afterwards.
 */
public final class AlgorithmSpec {
  /** The value that stands for a setting's default. */
  public static final String AUTO = "auto";

  /**
   * The default of the mixing period with robust aggregation. After a single update models differ
   * mostly by gradient noise, and the rules then discard what was learnt.
   */
  public static final int ROBUST_MIXING_PERIOD = 20;

  private final String name;
  private final Timing timing;
  private final String summary;
  private List<String> aliases = List.of();
  private String source = "";
  private String deviations = "";
  private boolean isOwnRule;
  private String traffic = "unknown";
  private MeanPreservation meanPreservation = MeanPreservation.UNKNOWN;
  private GraphRequirement graph = GraphRequirement.ANY;
  private List<Capability> capabilities = List.of();
  private String defaultCompression = Compressors.NONE;
  private List<Setting> settings = List.of();
  private List<Metric> metrics = List.of();
  private Setting mixingPeriod;
  private Consumer<AlgorithmSettings> constraint = values -> {};
  private BiFunction<Integer, AlgorithmSettings, MixingRounds> ownGraph;
  private Function<AlgorithmSetup, RoundAlgorithm> synchronousFactory;
  private Function<AlgorithmSetup, AsyncAlgorithm> asynchronousFactory;

  private AlgorithmSpec(String name, Timing timing, String summary) {
    this.name = name;
    this.timing = timing;
    this.summary = summary;
  }

  static AlgorithmSpec gossip(String name, String summary) {
    return new AlgorithmSpec(name, Timing.GOSSIP, summary);
  }

  /** Declares gossip whose messages an instance writes and mixes, in place of the learner. */
  static AlgorithmSpec gossip(
      String name, String summary, Function<AlgorithmSetup, AsyncAlgorithm> factory) {
    AlgorithmSpec spec = gossip(name, summary);
    spec.asynchronousFactory = factory;
    return spec;
  }

  static AlgorithmSpec asynchronous(
      String name, String summary, Function<AlgorithmSetup, AsyncAlgorithm> factory) {
    AlgorithmSpec spec = new AlgorithmSpec(name, Timing.ASYNCHRONOUS, summary);
    spec.asynchronousFactory = factory;
    return spec;
  }

  static AlgorithmSpec synchronous(
      String name, String summary, Function<AlgorithmSetup, RoundAlgorithm> factory) {
    AlgorithmSpec spec = new AlgorithmSpec(name, Timing.SYNCHRONOUS, summary);
    spec.synchronousFactory = factory;
    return spec.needs(GraphRequirement.UNUSED);
  }

  AlgorithmSpec alsoKnownAs(String... names) {
    aliases = List.of(names);
    return this;
  }

  /** Names the paper or the code that the implementation follows. */
  AlgorithmSpec from(String reference) {
    source = reference;
    return this;
  }

  /** Says in whole sentences where the implementation differs from its source. */
  AlgorithmSpec deviates(String sentences) {
    deviations = sentences;
    return this;
  }

  /** Marks the update rule as Starling's own, and says what it was made from. */
  AlgorithmSpec ownRule(String origin) {
    isOwnRule = true;
    return from(origin);
  }

  AlgorithmSpec sends(String modelsPerUpdate, MeanPreservation preservesMean) {
    traffic = modelsPerUpdate;
    meanPreservation = preservesMean;
    return this;
  }

  AlgorithmSpec needs(GraphRequirement requirement) {
    graph = requirement;
    return this;
  }

  AlgorithmSpec with(Capability... declared) {
    capabilities = List.of(declared);
    return this;
  }

  AlgorithmSpec compressesBy(String compression) {
    defaultCompression = compression;
    return this;
  }

  AlgorithmSpec withSettings(Setting... declared) {
    settings = List.of(declared);
    return this;
  }

  AlgorithmSpec withMetrics(List<Metric> declared) {
    metrics = List.copyOf(declared);
    return this;
  }

  /** Names the setting that counts the updates between two mixings of an asynchronous learner. */
  AlgorithmSpec mixesEvery(Setting period) {
    mixingPeriod = period;
    return this;
  }

  /** Adds a check of several settings together, which throws an IllegalArgumentException. */
  AlgorithmSpec checkedBy(Consumer<AlgorithmSettings> check) {
    constraint = check;
    return this;
  }

  /** Gives a sample of the graph that the algorithm draws for a number of learners. */
  AlgorithmSpec drawsGraph(BiFunction<Integer, AlgorithmSettings, MixingRounds> sample) {
    ownGraph = sample;
    return this;
  }

  public String name() {
    return name;
  }

  /** Returns whether the algorithm is a user's class. */
  public boolean isCustom() {
    return AlgorithmSettings.isCustom(name);
  }

  /** Returns the other names that select this algorithm. */
  public List<String> aliases() {
    return aliases;
  }

  public Timing timing() {
    return timing;
  }

  public String summary() {
    return summary;
  }

  /** Returns the paper or code behind the algorithm; empty for a user's class. */
  public String source() {
    return source;
  }

  /** Returns the sentences that say where the implementation differs from its source, if any. */
  public String deviations() {
    return deviations;
  }

  /** Returns whether the update rule is Starling's own, so that it is no evidence on the source. */
  public boolean isOwnRule() {
    return isOwnRule;
  }

  /** Returns a formula for the models that one learner sends per update. */
  public String traffic() {
    return traffic;
  }

  public MeanPreservation meanPreservation() {
    return meanPreservation;
  }

  public GraphRequirement graph() {
    return graph;
  }

  public boolean has(Capability capability) {
    return capabilities.contains(capability);
  }

  public String defaultCompression() {
    return defaultCompression;
  }

  public List<Setting> settings() {
    return settings;
  }

  /** Returns the metrics that a user's class records. */
  public List<Metric> metrics() {
    return metrics;
  }

  /** Finds a setting by its name. */
  public Optional<Setting> setting(String key) {
    return settings.stream().filter(each -> each.name().equals(key)).findFirst();
  }

  /** Returns the default of a setting under an aggregation rule. */
  public double defaultOf(Setting setting, String mixing) {
    boolean isRobustPeriod =
        setting.equals(mixingPeriod)
            && has(Capability.ROBUST_MIXING)
            && RobustRules.isRobust(mixing);
    return isRobustPeriod ? ROBUST_MIXING_PERIOD : setting.defaultValue();
  }

  /** Returns the updates between two mixings of an asynchronous learner. */
  public int mixingPeriod(AlgorithmSettings values) {
    return mixingPeriod == null ? 1 : values.getInt(mixingPeriod);
  }

  /**
   * Checks the user's settings and completes them with defaults.
   *
   * @param given texts by key, without the prefix {@code algorithm.}; may hold {@code mixing} and
   *     {@code compression}.
   * @throws IllegalArgumentException for an unknown key or a wrong value; the message begins with
   *     {@code algorithm.KEY = VALUE}
   */
  public AlgorithmSettings configure(Map<String, String> given) {
    Map<String, Double> numbers = new HashMap<>();
    given.forEach((key, text) -> {
      try {
        parseInto(numbers, key, text);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "algorithm.%s = %s: %s".formatted(key, text, e.getMessage()), e);
      }
    });
    String mixing = given.getOrDefault("mixing", RobustRules.NONE);
    String compression = given.getOrDefault("compression", AUTO);
    List<AlgorithmSettings.Value> values = new ArrayList<>();
    for (Setting setting : settings) {
      if (numbers.containsKey(setting.name()) || setting.fallback().isEmpty()) {
        double number = numbers.getOrDefault(setting.name(), defaultOf(setting, mixing));
        values.add(new AlgorithmSettings.Value(setting.name(), number));
      }
    }
    return new AlgorithmSettings(
        name,
        timing,
        values,
        mixing,
        compression.equals(AUTO) ? defaultCompression : compression,
        Attacks.NONE);
  }

  private void parseInto(Map<String, Double> numbers, String key, String text) {
    Optional<Setting> setting = setting(key);
    if (setting.isEmpty()) {
      if (!AlgorithmSettings.COMMON_KEYS.contains(key)) {
        throw new IllegalArgumentException(noSuchSetting());
      }
    } else if (text.equals(AUTO)) {
      numbers.remove(setting.get().name());
    } else {
      numbers.put(setting.get().name(), setting.get().parse(text));
    }
  }

  /** Returns the error text for a key that is none of this algorithm's settings. */
  public String noSuchSetting() {
    return settings.isEmpty()
        ? name + " has no settings of its own"
        : settings.stream()
            .map(setting -> "algorithm." + setting.name())
            .collect(Collectors.joining(", ", name + " has no such setting; it has ", ""));
  }

  /**
   * Refuses a graph, an aggregation rule, a compression or a combination of settings that a
   * synchronous or asynchronous algorithm, or a user's class, cannot work with.
   *
   * @return this
   * @throws IllegalArgumentException with the reason and an alternative
   */
  public AlgorithmSpec requireFits(Topology topology, AlgorithmSettings values) {
    Check.argument(
        timing != Timing.SYNCHRONOUS
            || !(topology instanceof ChangingTopology changing && changing.followsTime()),
        "%s runs in rounds, on whose time its learners cannot agree: give the graph by round, with a column round in place of time",
        name);
    graph.check(topology, name);
    constraint.accept(values);
    boolean isRobust = RobustRules.parse(values.mixing()).isPresent();
    if (isRobust && !has(Capability.ROBUST_MIXING)) {
      throw new IllegalArgumentException(
          "algorithm.mixing = %s needs models that are mixed at once, as with swift or dsgd; %s"
                  .formatted(values.mixing(), name)
              + " does not mix models that way");
    }
    boolean isCompressed = Compressors.parse(values.compression()).isPresent();
    if (isCompressed && !has(Capability.COMPRESSION)) {
      throw new IllegalArgumentException(
          "algorithm.compression = %s goes with swift, wait-free-epidemic or, in rounds, choco; %s"
                  .formatted(values.compression(), name)
              + " needs its messages uncompressed");
    }
    if (timing == Timing.ASYNCHRONOUS && isCompressed) {
      requireAsynchronousCompression(topology, values.compression());
    }
    if (timing == Timing.SYNCHRONOUS && (isRobust || isCompressed)) {
      // Such messages cannot be summed as they arrive, so a learner stores one for each neighbour.
      requireBoundedDegree(
          ownGraph == null ? topology.rounds() : ownGraph.apply(topology.size(), values),
          isRobust ? "algorithm.mixing = " + values.mixing() : name);
    }
    return this;
  }

  private static void requireAsynchronousCompression(Topology topology, String compression) {
    GraphRequirement.BOUNDED_DEGREE.check(topology, "algorithm.compression");
    if (compression.matches("sign|rotated:1")) {
      throw new IllegalArgumentException(
          "algorithm.compression = "
              + compression
              + " is so lossy that asynchronous learners mix mostly noise; use qsgd:4 or top-k:0.05, or --algorithm choco");
    }
  }

  private void requireBoundedDegree(MixingRounds rounds, String subject) {
    // Where each round is drawn anew, the first stands for all.
    for (int round = 0; round < Math.max(1, rounds.period()); round++) {
      for (int learner = 0; learner < rounds.size(); learner++) {
        int degree = rounds.row(learner, round).degree();
        if (degree > GraphRequirement.MAX_DEGREE) {
          String remedy =
              ownGraph != null
                  ? "a smaller algorithm.fanout-fraction"
                  : (graph == GraphRequirement.SYMMETRIC ? "" : "exponential or ")
                      + "random-regular:6";
          throw new IllegalArgumentException(
              "%s needs %s, and learner %d has %,d; %s would do"
                  .formatted(subject, GraphRequirement.BOUNDED_DEGREE, learner, degree, remedy));
        }
      }
    }
  }

  RoundAlgorithm createSynchronous(AlgorithmSetup setup) {
    requireFactory(synchronousFactory, Timing.SYNCHRONOUS);
    constraint.accept(setup.settings());
    return synchronousFactory.apply(setup);
  }

  AsyncAlgorithm createAsynchronous(AlgorithmSetup setup) {
    requireFactory(asynchronousFactory, Timing.ASYNCHRONOUS);
    constraint.accept(setup.settings());
    return asynchronousFactory.apply(setup);
  }

  private void requireFactory(Function<?, ?> factory, Timing expected) {
    Check.argument(factory != null, "%s is %s here, not %s", name, timing, expected);
  }

  /** Optional features of an algorithm. */
  public enum Capability {
    /** Mixes several whole models at once, so {@code algorithm.mixing} may name a robust rule. */
    ROBUST_MIXING,
    /** Accepts {@code algorithm.compression}. */
    COMPRESSION,
    /** Steps with momentum unless the user names an optimizer. */
    MOMENTUM_BY_DEFAULT,
    /** Gossips by the exchange protocol in place of pushes. */
    PAIRWISE_EXCHANGE,
    /** Moves the model by a rule of its own, and never calls the learner's optimizer. */
    OWN_STEPS
  }

  /** Whether mixing leaves the mean of all models unchanged. */
  public enum MeanPreservation {
    YES("yes"),
    /** In expectation, not in each round. */
    ON_AVERAGE("on average"),
    NO("no"),
    /** Not declared, as for a user's class. */
    UNKNOWN("unknown");

    private final String text;

    MeanPreservation(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
