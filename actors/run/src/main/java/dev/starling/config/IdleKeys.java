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

  private static final List<String> SIMULATED_TOO =
      List.of("faults.enabled", "faults.loss", "faults.attack");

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
      when(true, "record.learner").because("a recording cannot start in a resumed run");
      return List.copyOf(found.values());
    }
    ofProcess(command);
    if (command.isSimulated()) {
      ofSimulation();
    } else {
      ofRealTime(command);
    }
    ofAlgorithm();
    ofGossip();
    ofTraining(command);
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
    for (String key :
        keys(
            "faults.",
            "checkpoint.",
            "cluster.",
            "aeron.",
            "run.stage-nodes",
            "clock.spare-slow-nodes")) {
      String use =
          SIMULATED_BY.containsKey(key) ? "; in a simulation, use " + SIMULATED_BY.get(key) : "";
      when(command.isSimulated() && !SIMULATED_TOO.contains(key), key)
          .because("it applies only in real time" + use);
    }
    when(command.isSimulated(), "record.learner")
        .because("a simulated run is replayed in full from its configuration");
    boolean isExperiment = command == EXPERIMENT || command == RunCommand.REAL_EXPERIMENT;
    when(isExperiment, keys("output."))
        .because("an experiment writes no run directory; use its option --out");
    when(isExperiment, keys("bounds."))
        .because("the baselines of an experiment are arms with trial.method");
    when(command == LOCAL, keys("cluster.name", "cluster.host", "cluster.port", "cluster.tls."))
        .because("the temporary cluster chooses its own name, addresses and token");
    when(command == LOCAL || isExperiment, "record.learner")
        .because("only starling train without a cluster records a learner");
    when(command == CLUSTER || command == SITES, "cluster.name").because("use --cluster-name");
    when(command == CLUSTER, "cluster.lanes")
        .because("each node has its own, from starling node --lanes");
    when(command == CLUSTER, "aeron.directory")
        .because("each node has its own, from starling node --aeron-directory");
    when(command == SITES, "cluster.lanes", "aeron.directory")
        .because("a site trains on one thread, and without Aeron");
    when(command == SITES, "cluster.host", "cluster.port").because("the submitter opens no port");
    when(command == SITES, keys("bounds.")).because("the submitter has no data for baselines");
  }

  private void ofRealTime(RunCommand command) {
    for (Key<?> key : Keys.all()) {
      String other = IN_REAL_TIME.getOrDefault(key.name(), "");
      String use = other.isEmpty() ? "" : "; in real time, use " + other;
      String enable = other.startsWith("faults.") ? " with faults.enabled = true" : "";
      when(key.isSimulationOnly(), key.name())
          .because("it applies only to simulations" + use + enable);
    }
    // In real time, only the machine determines the speed of a free-running learner.
    needs("clock.kind", List.of("paced"), "clock.speeds");
    when(noneSet("faults.loss", "faults.delay", "faults.duplication"), "faults.links")
        .because(
            "it selects the links for faults.loss, faults.delay and faults.duplication, and none is set");
    boolean isAutomatic =
        command == CLUSTER ? run.isSavedOnNodes() : run.checkpoints().isAutomatic();
    when(!run.checkpoints().isOn() && !isAutomatic, "checkpoint.interval")
        .because("checkpoint.dir names no directory");
    when(run.churn().events().isEmpty(), "churn.detection")
        .because("no learner crashes or joins without churn.events or churn.trace");
  }

  private void ofSimulation() {
    int machines = settings.unchecked(Keys.MACHINES);
    String oneMachine = "it applies between machines, and machines.count is below 2";
    when(machines == 0, keys("machines.")).because("machines.count is 0");
    when(machines < 2, "machines.bandwidth", "machines.latency").because(oneMachine);
    when(machines < 2, "machines.transport", "machines.packet-time").because(oneMachine);
    when(machines < 2 && !pushes() && !ControlRules.choosesLength(settings), "gossip.max-staleness")
        .because(oneMachine);
    when(noneSet("machines.regions"), "machines.region-latency")
        .because("machines.regions is 1; use machines.latency");
    when(settings.numbers("machines.bandwidth").size() == 1, "machines.bandwidth-period")
        .because("machines.bandwidth has one value");
    when(settings.unchecked(Keys.NETWORK_BANDWIDTH) == 0, "network.bandwidth-factors")
        .because("network.bandwidth is 0, which means no limit");
    when(settings.unchecked(Keys.NETWORK_REORDERING) == 0, "network.reordering-delay")
        .because("network.reordering is 0");
    when(settings.numbers("virtual.bursts").stream().allMatch(s -> s == 1), "virtual.burst-period")
        .because("no machine pauses without virtual.bursts");
    when(run.clock().isPaced(), "virtual.step-time", "virtual.step-jitter")
        .because("computing takes no time under clock.kind = paced; use clock.update-rate");
    boolean noRandomChurn = settings.unchecked(Keys.CHURN_MEAN_UP) == 0;
    when(noRandomChurn, "churn.crashes")
        .because("it applies to random churn, and churn.mean-up is 0");
    when(noRandomChurn && run.churn().events().isEmpty(), "churn.checkpoint", "churn.detection")
        .because("no learner returns without churn.events, churn.trace or churn.mean-up");
  }

  private void ofAlgorithm() {
    AlgorithmSpec spec = algorithm.spec();
    String name = spec.name();
    boolean hasNoRate = spec.timing() != Timing.GOSSIP;
    boolean isSynchronous = spec.timing() == Timing.SYNCHRONOUS;
    String noRate = withoutGossipRate(spec);
    when(hasNoRate, "gossip.rate", "gossip.staleness-target").because(noRate);
    when(hasNoRate, "gossip.feedback", "gossip.feedback-gain", "gossip.protocol").because(noRate);
    // The option --gossip-rate sets both keys.
    when(hasNoRate && noneSet("gossip.rate"), "gossip.capacity").because(noRate);
    when(hasNoRate, "gossip.mixing", "gossip.weight")
        .because(name + " has its own weights; algorithm.mixing selects the aggregation rule");
    needs("algorithm.name", List.of("gossip"), "gossip.mixing");
    when(spec.graph() == GraphRequirement.UNUSED && !spec.isCustom(), "run.topology")
        .because(name + " averages all learners or draws its own graph");
    when(isSynchronous, "clock.lead")
        .because("the rounds of " + name + " already keep the learners together");
    when(!isSynchronous, "measuring.after-mixing").because(name + " is not synchronous");
    when(!isSynchronous && (!run.gossip().isExchange() || hasNoRate), "gossip.timeout")
        .because("only exchange and synchronous algorithms repeat a request");
    when(run.gossip().algorithm().isPrimal(), "steps.objective")
        .because("primal-gossip never scales its steps");
    when(run.steps().prefersFrequency() && !run.canWeightByFrequency(), "steps.weighting")
        .because(
            "frequency needs anchored-gossip with the pooled objective on shared data, without DP-SGD, sharding or pipeline stages");
  }

  private static String withoutGossipRate(AlgorithmSpec spec) {
    List<String> own = spec.settings().stream().map(each -> "algorithm." + each.name()).toList();
    return spec.name()
        + " communicates after its updates, not at a gossip rate; use steps.tau"
        + (own.isEmpty() ? "" : " or its settings " + String.join(", ", own))
        + (spec.isCustom() && spec.timing() == Timing.ASYNCHRONOUS
            ? ", or implement GossipAlgorithm"
            : "");
  }

  private void ofGossip() {
    boolean isAlone = run.learners() == 1;
    when(isAlone, keys("gossip.", "network.", "run.topology", "clock.lead", "steps.objective"))
        .because("a single learner has no peers");
    when(
            isAlone,
            "faults.loss",
            "faults.delay",
            "faults.duplication",
            "faults.links",
            "faults.egress")
        .because("a single learner sends no pushes");
    when(run.learners() <= settings.unchecked(Keys.FULL_UP_TO), "versions.tracked")
        .because("all learners are tracked up to versions.full-up-to");
    when(
            OPPORTUNISTIC.contains(settings.text("gossip.capacity")) && run.gossip().rate() > 0,
            "gossip.staleness-target")
        .because("gossip.rate is above 0, and takes precedence");
    needs("gossip.capacity", with("fixed"), "gossip.rate");
    needs("gossip.capacity", with("law"), "gossip.staleness-target");
    needs("gossip.capacity", List.of("law"), "gossip.feedback", "gossip.feedback-gain");
    needs("gossip.feedback", List.of("true"), "gossip.feedback-gain");
    needs("gossip.mixing", List.of("uniform"), "gossip.weight");
    when(run.gossip().isFixedRate() && !run.gossip().isByUpdates(), "clock.lead")
        .because("the bound needs a staleness target, and the gossip rate is fixed");
    when(pushes(), "gossip.max-staleness")
        .because("gossip.between-machines is push, not exchange; --dry-run shows why");
  }

  private void ofTraining(RunCommand command) {
    needs("clock.kind", List.of("paced"), "clock.update-rate", "clock.compute-delay");
    if (command != CLUSTER || !run.holdsPacedLearnersBack()) {
      needs("clock.kind", List.of("natural"), "clock.lead");
    }
    needs("clock.kind", List.of("natural"), "clock.spare-slow-nodes");
    needs("divergence.recovery", List.of("restart"), "clock.lead");
    needs("data.placement", List.of("shared"), "data.validation", "data.test");
    needs("steps.schedule", List.of("multistep"), "steps.milestones", "steps.gamma");
    needs("steps.schedule", List.of("warmup-cosine"), "steps.warmup");
    needs("steps.optimizer", List.of("adam"), "steps.beta2");
    needs("bounds.enabled", List.of("true"), "bounds.cache");
    when(!run.privacy().isEnabled(), keys("privacy.")).because("privacy.epsilon is 0");
    when(!run.from().isEmpty(), "run.init")
        .because("all learners begin from the model that run.from names");
    when(!run.model().startsWith("dl4j:"), "run.normalizer")
        .because("only a model dl4j:FILE has a normalizer");
    when(isTyped("run.updates"), "run.epochs", "run.mean-updates")
        .because("run.updates takes precedence");
    when(isTyped("run.mean-updates"), "run.epochs").because("run.mean-updates takes precedence");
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
    when(!wanted.contains(value), keys)
        .because("%s is %s, not %s".formatted(other, value, String.join(" or ", wanted)));
  }

  /** The end of a rule, which gives the cause for its keys. */
  private interface Clause {
    void because(String cause);
  }

  /** Begins a rule: if the condition holds, those of the keys that are set have no effect. */
  private Clause when(boolean condition, String... keys) {
    Stream<String> idle = Stream.of(keys).filter(key -> condition && isSet(key));
    return cause -> idle.forEach(key -> add(settings.idle(key, cause)));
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
