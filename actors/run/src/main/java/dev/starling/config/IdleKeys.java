package dev.starling.config;

import static dev.starling.config.RunCommand.CLUSTER;
import static dev.starling.config.RunCommand.EXPERIMENT;
import static dev.starling.config.RunCommand.LOCAL;
import static dev.starling.config.RunCommand.RESUME;
import static dev.starling.config.RunCommand.SITES;

import com.typesafe.config.Config;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.GraphRequirement;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.run.RunDescription;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the keys that are set but have no effect, because of the command or of another key. A key
 * is named once, with the first cause that applies. No check may refuse a value that the command
 * would not read. Not thread-safe; an instance serves one query.
 */
final class IdleKeys {
  /** The simulator's counterpart of each real-time key. */
  private static final Map<String, String> SIMULATED_BY =
      Map.of(
          "faults.delay", "network.latency",
          "faults.duplication", "network.duplication",
          "faults.egress", "network.bandwidth",
          "faults.links", "network.partitions",
          "checkpoint.dir", "churn.checkpoint",
          "checkpoint.interval", "churn.checkpoint",
          "cluster.lanes", "machines.cores");

  /** The real-time counterpart of each simulator key. */
  private static final Map<String, String> IN_REAL_TIME =
      Map.ofEntries(
          Map.entry("network.loss", "faults.loss"),
          Map.entry("network.frame-loss", "faults.loss"),
          Map.entry("network.latency", "faults.delay"),
          Map.entry("network.reordering", "faults.delay"),
          Map.entry("network.duplication", "faults.duplication"),
          Map.entry("network.bandwidth", "faults.egress"),
          Map.entry("network.partitions", "faults.loss and faults.links"),
          Map.entry("machines.bandwidth", "faults.egress"),
          Map.entry("machines.latency", "faults.delay"),
          Map.entry("machines.count", "starling local --jvms"),
          Map.entry("machines.cores", "cluster.lanes"),
          Map.entry("virtual.step-time", "clock.update-rate with clock.kind = paced"),
          Map.entry("churn.mean-up", "churn.events"),
          Map.entry("churn.mean-down", "churn.events"),
          Map.entry("churn.checkpoint", "checkpoint.dir and checkpoint.interval"));

  /**
   * Keys to which Starling may give another value than their default, whether they apply or not. A
   * stored configuration lists that value, so only another layer can set them.
   */
  private static final List<String> STORED_UNASKED =
      List.of(
          "run.mean-updates",
          "run.normalizer",
          "clock.lead",
          "gossip.between-machines",
          "gossip.control");

  private static final List<String> OPPORTUNISTIC =
      List.of("own-model", "freshest", "last-updater");

  private final Settings settings;
  private final List<Config> layers;
  private final AlgorithmKeys algorithm;
  private final RunDescription run;
  private final Map<String, IdleKey> found = new LinkedHashMap<>();

  /**
   * @param settings with the derived values in place
   * @param layers the user's file and each override
   */
  IdleKeys(Settings settings, List<Config> layers, AlgorithmKeys algorithm, RunDescription run) {
    this.settings = settings;
    this.layers = layers;
    this.algorithm = algorithm;
    this.run = run;
  }

  /**
   * Returns the settings without effect.
   *
   * @param seconds the length of the run; 0 if unknown
   */
  List<IdleKey> under(RunCommand command, double seconds) {
    if (command == RESUME) {
      idle("a recording cannot start in a resumed run", "record.learner");
      return List.copyOf(found.values());
    }
    ofProcess(command);
    if (command.isSimulated()) {
      ofSimulation();
    } else {
      ofRealTime();
    }
    ofAlgorithm();
    ofGossip();
    ofTraining();
    algorithm.warnings().forEach(this::add);
    IdleParts parts = new IdleParts(settings, run.learners());
    parts.always().forEach(this::add);
    if (seconds > 0) {
      parts.dueAfter(seconds).forEach(this::add);
    }
    return List.copyOf(found.values());
  }

  /** Checks the keys that concern the command's own process and its files. */
  private void ofProcess(RunCommand command) {
    if (command.isSimulated()) {
      for (String key :
          keys(
              "faults.",
              "checkpoint.",
              "cluster.",
              "aeron.",
              "run.stage-nodes",
              "clock.spare-slow-nodes")) {
        if (!List.of("faults.enabled", "faults.loss", "faults.attack").contains(key)) {
          idle(
              "it applies only in real time"
                  + (SIMULATED_BY.containsKey(key)
                      ? "; in a simulation, use " + SIMULATED_BY.get(key)
                      : ""),
              key);
        }
      }
      idle("a simulated run is replayed in full from its configuration", "record.learner");
    }
    if (command == EXPERIMENT) {
      idle("an experiment writes no run directory; use its option --out", keys("output."));
      idle("the baselines of an experiment are arms with trial.method", keys("bounds."));
    }
    if (command == LOCAL) {
      idle(
          "the temporary cluster chooses its own name and addresses, and uses no TLS",
          keys("cluster.name", "cluster.host", "cluster.port", "cluster.tls."));
      idle("only starling train without a cluster records a learner", "record.learner");
    }
    if (command == CLUSTER || command == SITES) {
      idle("use --cluster-name", "cluster.name");
    }
    if (command == CLUSTER) {
      idle("each node has its own, from starling node --lanes", "cluster.lanes");
      idle("each node has its own, from starling node --aeron-directory", "aeron.directory");
    }
    if (command == SITES) {
      idle("a site trains on one thread, and without Aeron", "cluster.lanes", "aeron.directory");
      idle("the submitter opens no port", "cluster.host", "cluster.port");
      idle("the submitter has no data for baselines", keys("bounds."));
    }
  }

  private void ofRealTime() {
    for (Key<?> key : Keys.all()) {
      if (key.isSimulationOnly()) {
        String other = IN_REAL_TIME.getOrDefault(key.name(), "");
        idle(
            "it applies only to simulations"
                + (other.isEmpty() ? "" : "; in real time, use " + other)
                + (other.startsWith("faults.") ? " with faults.enabled = true" : ""),
            key.name());
      }
    }
    // In real time, only the machine determines the speed of a free-running learner.
    needs("clock.kind", List.of("paced"), "clock.speeds");
    if (noneSet("faults.loss", "faults.delay", "faults.duplication")) {
      idle(
          "it selects the links for faults.loss, faults.delay and faults.duplication, and none is set",
          "faults.links");
    }
    if (noneSet("checkpoint.dir")) {
      idle("checkpoint.dir names no directory", "checkpoint.interval");
    }
    if (run.churn().events().isEmpty()) {
      idle("no learner crashes or joins without churn.events or churn.trace", "churn.detection");
    }
  }

  private void ofSimulation() {
    int machines = settings.unchecked(Keys.MACHINES);
    if (machines == 0) {
      idle("machines.count is 0", keys("machines."));
    }
    if (machines < 2) {
      idle(
          "it applies between machines, and machines.count is below 2",
          "machines.bandwidth",
          "machines.latency",
          "machines.transport",
          "machines.packet-time");
      if (!pushes() && !ControlRules.choosesLength(settings)) {
        idle("it applies between machines, and machines.count is below 2", "gossip.max-staleness");
      }
    }
    if (noneSet("machines.regions")) {
      idle("machines.regions is 1; use machines.latency", "machines.region-latency");
    }
    if (settings.numbers("machines.bandwidth").size() == 1) {
      idle("machines.bandwidth has one value", "machines.bandwidth-period");
    }
    if (settings.unchecked(Keys.NETWORK_BANDWIDTH) == 0) {
      idle("network.bandwidth is 0, which means no limit", "network.bandwidth-factors");
    }
    if (settings.unchecked(Keys.NETWORK_REORDERING) == 0) {
      idle("network.reordering is 0", "network.reordering-delay");
    }
    if (settings.numbers("virtual.bursts").stream().allMatch(share -> share == 1)) {
      idle("no machine pauses without virtual.bursts", "virtual.burst-period");
    }
    if (run.clock().isPaced()) {
      idle(
          "computing takes no time under clock.kind = paced; use clock.update-rate",
          "virtual.step-time",
          "virtual.step-jitter");
    }
    if (settings.unchecked(Keys.CHURN_MEAN_UP) == 0) {
      idle("it applies to random churn, and churn.mean-up is 0", "churn.crashes");
      if (run.churn().events().isEmpty()) {
        idle(
            "no learner returns without churn.events, churn.trace or churn.mean-up",
            "churn.checkpoint",
            "churn.detection");
      }
    }
  }

  private void ofAlgorithm() {
    AlgorithmSpec spec = algorithm.spec();
    if (spec.timing() != Timing.GOSSIP) {
      String own =
          spec.settings().stream()
              .map(setting -> "algorithm." + setting.name())
              .collect(Collectors.joining(", "));
      String cause =
          "%s communicates after its updates, not at a gossip rate; use %s"
                  .formatted(
                      spec.name(), own.isEmpty() ? "steps.tau" : "steps.tau or its settings " + own)
              + (spec.isCustom() && spec.timing() == Timing.ASYNCHRONOUS
                  ? ", or implement GossipAlgorithm"
                  : "");
      idle(
          cause,
          "gossip.rate",
          "gossip.staleness-target",
          "gossip.feedback",
          "gossip.feedback-gain",
          "gossip.protocol");
      // The option --gossip-rate sets both keys.
      if (noneSet("gossip.rate")) {
        idle(cause, "gossip.capacity");
      }
      idle(
          spec.name() + " has its own weights; algorithm.mixing selects the aggregation rule",
          "gossip.mixing",
          "gossip.weight");
    }
    needs("algorithm.name", List.of("gossip"), "gossip.mixing");
    if (spec.graph() == GraphRequirement.UNUSED && !spec.isCustom()) {
      idle(spec.name() + " averages all learners or draws its own graph", "run.topology");
    }
    if (spec.timing() == Timing.SYNCHRONOUS) {
      idle("the rounds of " + spec.name() + " already keep the learners together", "clock.lead");
    } else {
      idle(spec.name() + " is not synchronous", "measuring.after-mixing");
      if (!run.gossip().isExchange() || spec.timing() != Timing.GOSSIP) {
        idle("only exchange and synchronous algorithms repeat a request", "gossip.timeout");
      }
    }
    if (run.gossip().algorithm().isPrimal()) {
      idle("primal-gossip never scales its steps", "steps.objective");
    }
    if (run.steps().prefersFrequency() && !run.canWeightByFrequency()) {
      idle(
          "frequency needs anchored-gossip with the pooled objective on shared data, without DP-SGD, sharding or pipeline stages",
          "steps.weighting");
    }
  }

  private void ofGossip() {
    if (run.learners() == 1) {
      idle(
          "a single learner has no peers",
          keys("gossip.", "network.", "run.topology", "clock.lead", "steps.objective"));
      idle(
          "a single learner sends no pushes",
          "faults.loss",
          "faults.delay",
          "faults.duplication",
          "faults.links",
          "faults.egress");
    }
    if (run.learners() <= settings.unchecked(Keys.FULL_UP_TO)) {
      idle("all learners are tracked up to versions.full-up-to", "versions.tracked");
    }
    String capacity = settings.text("gossip.capacity");
    if (OPPORTUNISTIC.contains(capacity)) {
      if (run.gossip().rate() > 0) {
        idle("gossip.rate is above 0, and takes precedence", "gossip.staleness-target");
      }
    } else {
      needs("gossip.capacity", with("fixed"), "gossip.rate");
      needs("gossip.capacity", with("law"), "gossip.staleness-target");
    }
    needs("gossip.capacity", List.of("law"), "gossip.feedback", "gossip.feedback-gain");
    needs("gossip.feedback", List.of("true"), "gossip.feedback-gain");
    needs("gossip.mixing", List.of("uniform"), "gossip.weight");
    if (run.gossip().isFixedRate() && !run.gossip().isByUpdates()) {
      idle("the bound needs a staleness target, and the gossip rate is fixed", "clock.lead");
    }
    if (pushes()) {
      idle(
          "gossip.between-machines is push, not exchange; --dry-run shows why",
          "gossip.max-staleness");
    }
  }

  private void ofTraining() {
    needs("clock.kind", List.of("paced"), "clock.update-rate", "clock.compute-delay");
    needs("clock.kind", List.of("natural"), "clock.lead", "clock.spare-slow-nodes");
    needs("divergence.recovery", List.of("restart"), "clock.lead");
    needs("data.placement", List.of("shared"), "data.validation", "data.test");
    needs("bounds.enabled", List.of("true"), "bounds.cache");
    if (!run.privacy().isEnabled()) {
      idle("privacy.epsilon is 0", keys("privacy."));
    }
    if (!run.from().isEmpty()) {
      idle("all learners begin from the model that run.from names", "run.init");
    }
    if (!run.model().startsWith("dl4j:")) {
      idle("only a model dl4j:FILE has a normalizer", "run.normalizer");
    }
    if (isTyped("run.updates")) {
      idle("run.updates takes precedence", "run.epochs", "run.mean-updates");
    } else if (isTyped("run.mean-updates")) {
      idle("run.mean-updates takes precedence", "run.epochs");
    }
  }

  private static List<String> with(String capacity) {
    return Stream.concat(Stream.of(capacity), OPPORTUNISTIC.stream()).toList();
  }

  private boolean pushes() {
    return settings.text("gossip.between-machines").equals(ControlRules.PUSH);
  }

  /** States that the keys have an effect only if {@code other} has one of the wanted values. */
  private void needs(String other, List<String> wanted, String... keys) {
    String value = settings.text(other);
    if (!wanted.contains(value)) {
      idle("%s is %s, not %s".formatted(other, value, String.join(" or ", wanted)), keys);
    }
  }

  /** Names those of the keys that are set. */
  private void idle(String cause, String... keys) {
    Stream.of(keys).filter(this::isSet).forEach(key -> add(settings.idle(key, cause)));
  }

  private void add(IdleKey idle) {
    found.putIfAbsent(idle.key(), idle);
  }

  private static String[] keys(String... prefixes) {
    return Keys.names().stream()
        .filter(key -> Stream.of(prefixes).anyMatch(key::startsWith))
        .toArray(String[]::new);
  }

  private boolean noneSet(String... keys) {
    return Stream.of(keys).noneMatch(this::isSet);
  }

  /** Returns whether the user has given a key a value that is not its default. */
  private boolean isSet(String key) {
    Key<?> declared = Keys.named(key);
    if (isTyped(key)) {
      return declared.defaultText().equals(Key.AUTO) || !settings.isExample(declared);
    }
    return statingLayer(key).isPresent()
        && !STORED_UNASKED.contains(key)
        && !settings.isExample(declared);
  }

  /** Returns whether a key's value is stated, and not in a list of all keys, as a run stores it. */
  private boolean isTyped(String key) {
    return statingLayer(key).filter(layer -> !SettingLayers.listsEveryKey(layer)).isPresent();
  }

  /** Returns the layer that decides a key; empty if there is none, or if it says {@code auto}. */
  private Optional<Config> statingLayer(String key) {
    return layers.stream()
        .filter(layer -> SettingLayers.textIn(layer, key).isPresent())
        .reduce((lower, higher) -> higher)
        .filter(layer -> !SettingLayers.textIn(layer, key).orElseThrow().equals(Key.AUTO));
  }
}
