package dev.starling.config;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.async.CompressedPush;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.data.SourceKind;
import dev.starling.data.partition.Partitioners;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.model.Criterion;
import dev.starling.model.Models;
import dev.starling.model.TorchSpec;
import dev.starling.python.PythonCode;
import dev.starling.run.Checkpoints;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnPlan;
import dev.starling.run.DataPlacement;
import dev.starling.run.NamedTopology;
import dev.starling.run.PersonalSettings;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunDescription;
import dev.starling.run.ScoreTarget;
import dev.starling.run.shard.TablePlan;
import dev.starling.saved.DataPlan;
import dev.starling.topology.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/** Builds a {@link RunDescription} from the merged configuration. */
final class DescriptionReader {
  private static final String EXCHANGE = "exchange";
  private static final double NANOS_PER_SECOND = 1e9;
  private static final String UNNAMED = "unnamed";
  private static final List<String> LOSS_DRIVEN = List.of("gossip-aga", "teleportation-search");

  private final Settings settings;
  private final AlgorithmKeys algorithm;

  /** Gives the initial values of the keys that stay {@code auto}. */
  private final Resolver resolver;

  DescriptionReader(Settings settings, AlgorithmKeys algorithm, Resolver resolver) {
    this.resolver = resolver;
    this.algorithm = algorithm;
    this.settings = settings;
  }

  /** Returns the validated description, with a placeholder for its id. */
  RunDescription read() {
    RunDescription run = settings.checked(this::describe);
    requireUsable(run);
    return run;
  }

  /** Returns the model's name; run.normalizer travels to the nodes as an option of that name. */
  private String model() {
    String model = FilePaths.absolute("run.model", settings.get(Keys.MODEL));
    boolean ignores = settings.get(Keys.NORMALIZER).equals("ignore");
    String option = "normalizer=ignore";
    return ignores && model.startsWith("dl4j:") && !model.endsWith(option)
        ? model + (model.contains("?") ? "&" : "?") + option
        : model;
  }

  private RunDescription describe() {
    RunDescription.Limits limits = limits();
    return new RunDescription(
        UNNAMED,
        settings.get(Keys.SEED),
        settings.get(Keys.LEARNERS),
        data(),
        model(),
        settings.get(Keys.TOPOLOGY),
        settings.get(Keys.INIT).equals("common"),
        limits,
        steps(limits),
        clock(),
        gossip(),
        new VersionSettings(settings.get(Keys.FULL_UP_TO), settings.get(Keys.TRACKED)),
        divergence(),
        new RunDescription.Measuring(
            resolver.get(Keys.EVALUATION),
            settings.unlessAuto(Keys.EVALUATION).isEmpty(),
            settings.get(Keys.GRID),
            settings.get(Keys.WINDOW),
            settings.get(Keys.EMA_DECAY),
            settings.get(Keys.AFTER_MIXING)),
        faults(),
        churn(),
        new Checkpoints(
            settings.text(Keys.CHECKPOINT_DIR.name()), settings.get(Keys.CHECKPOINT_INTERVAL)),
        FilePaths.absolute("run.from", settings.get(Keys.FROM)),
        settings.get(Keys.STAGES),
        names(Keys.STAGE_NODES),
        StageLayersRule.parse(settings),
        new PrivacySettings(
            settings.get(Keys.DP_EPSILON),
            settings.get(Keys.DP_DELTA),
            settings.get(Keys.DP_CLIP_NORM),
            settings.get(Keys.DP_SAMPLING_RATE),
            settings.get(Keys.DP_PARAMETER_NOISE)),
        new PersonalSettings(
            names(Keys.PERSONAL),
            PersonalSettings.Rows.valueOf(
                settings.get(Keys.EVALUATION_SETS).toUpperCase(Locale.ROOT))));
  }

  private List<String> names(Key<String> key) {
    return Stream.of(settings.get(key).split("[,;]", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /** Parses the model, split and topology early, so that an error can name its file and line. */
  private void requireUsable(RunDescription run) {
    settings.checked("run.model", () -> Models.parse(run.model()));
    if (run.data().source().kind() == SourceKind.DATASET && !PythonCode.isNamedBy(run.model())) {
      throw settings.refused(
          Keys.MODEL.name(), "must be a PyTorch model, since only Python reads a dataset: file");
    }
    settings.checked("data.split", () -> Partitioners.parse(run.data().split()));
    Topology topology =
        settings.checked(
            "run.topology", () -> NamedTopology.open(run.topology(), run.learners(), run.seed()));
    if (run.privacy().isEnabled() && LOSS_DRIVEN.contains(algorithm.spec().name())) {
      throw settings.refused(
          AlgorithmKeys.NAME, "needs the training loss, which DP-SGD (privacy.epsilon) withholds");
    }
    if (run.steps().optimizer().rule().isTorch() && algorithm.spec().has(Capability.OWN_STEPS)) {
      throw new IllegalArgumentException(
          algorithm.spec().name()
              + " takes its own steps, so it cannot use the model's optimizer: remove the option optimizer, or choose another algorithm");
    }
    for (Criterion metric : TorchSpec.metricsOf(run.model())) {
      if (algorithm.spec().metrics().stream().anyMatch(own -> own.name().equals(metric.name()))) {
        throw settings.refused(
            AlgorithmKeys.NAME,
            "has a metric %s, and so has the model: rename one".formatted(metric.name()));
      }
    }
    if (run.gossip().isByUpdates() || algorithm.values().isCustom()) {
      settings.checked(
          AlgorithmKeys.NAME, () -> algorithm.spec().requireFits(topology, algorithm.values()));
    }
    if (run.gossip().isCompressedPush()) {
      settings.checked(
          "algorithm.compression",
          () -> CompressedPush.requireFits(topology, run.gossip().algorithm().compression()));
    }
  }

  private RunDescription.Data data() {
    boolean isLocal = settings.get(Keys.PLACEMENT).equals("local");
    if (isLocal && Partitioners.fixesLearners(settings.get(Keys.SPLIT))) {
      throw settings.refused(
          Keys.SPLIT.name(),
          "needs data that every node reads; with data.placement = local, each node already has its own partition");
    }
    if (isLocal && !settings.get(Keys.HOLDOUT_BY).isEmpty()) {
      throw settings.refused(
          Keys.HOLDOUT_BY.name(),
          "has no effect with data.placement = local, where all rows of data.source are held out");
    }
    return new RunDescription.Data(
        TableKeys.source(settings),
        FilePaths.absolute(Keys.SPLIT.name(), settings.get(Keys.SPLIT)),
        isLocal ? DataPlacement.LOCAL : DataPlacement.SHARED,
        settings.get(Keys.CLASS_WEIGHTS).equals("balanced"),
        "",
        TablePlan.NONE,
        DataPlan.NONE,
        settings.unlessAuto(Keys.DATA_SEED).stream().toList(),
        "",
        settings.get(Keys.SPLIT_BINS),
        settings.get(Keys.EXTEND_KNOTS));
  }

  private RunDescription.Limits limits() {
    return new RunDescription.Limits(
        resolver.get(Keys.UPDATES),
        settings.get(Keys.SECONDS),
        until(),
        settings.get(Keys.PATIENCE),
        settings.unlessAuto(Keys.UPDATES).isEmpty(),
        settings.unlessAuto(Keys.KEEP_BEST).orElse("off").equals("on"),
        criterion(Keys.MONITOR, settings.get(Keys.MONITOR)));
  }

  private ScoreTarget until() {
    String text = settings.get(Keys.UNTIL);
    if (text.isEmpty()) {
      return ScoreTarget.NONE;
    }
    String[] parts = (text + ":").split(":", -1);
    double value = parts.length == 3 ? NumberUtils.toDouble(parts[1], Double.NaN) : Double.NaN;
    if (parts[0].equals(Criterion.ACCURACY.name()) && !(value > 0 && value <= 1)) {
      throw settings.refused(
          "run.until", "must be accuracy:SHARE with a share in (0, 1], such as accuracy:0.85");
    }
    if (!Double.isFinite(value)) {
      throw settings.refused("run.until", "must be SCORE:VALUE, such as accuracy:0.85 or loss:0.3");
    }
    return new ScoreTarget(criterion(Keys.UNTIL, parts[0]), value);
  }

  private Criterion criterion(Key<String> key, String name) {
    String model = settings.get(Keys.MODEL);
    try {
      TorchSpec.metricsOf(model);
    } catch (IllegalArgumentException malformed) {
      throw settings.refused(Keys.MODEL.name(), malformed.getMessage());
    }
    try {
      return Criterion.find(name, model);
    } catch (IllegalArgumentException unusable) {
      throw settings.refused(key.name(), unusable.getMessage());
    }
  }

  private RunDescription.Steps steps(RunDescription.Limits limits) {
    return new RunDescription.Steps(
        new UpdateSettings(
            resolver.get(Keys.TAU), 0, settings.get(Keys.ATOMIC), UpdatePace.NATURAL),
        settings.get(Keys.BATCH),
        new OptimizerSettings(
            optimizerRule(),
            schedule(limits),
            settings.get(Keys.MOMENTUM),
            settings.get(Keys.WEIGHT_DECAY),
            settings.get(Keys.BETA2),
            settings.get(Keys.GRADIENT_CLIP)),
        settings.get(Keys.OBJECTIVE).equals("pooled"),
        settings.get(Keys.WEIGHTING).equals(WeightingRule.FREQUENCY));
  }

  private OptimizerSettings.Rule optimizerRule() {
    String optimizer = settings.get(Keys.OPTIMIZER);
    double momentum = settings.get(Keys.MOMENTUM);
    if (optimizer.equals(StepRules.TORCH) != TorchSpec.namesOptimizer(settings.get(Keys.MODEL))) {
      throw new IllegalArgumentException(
          optimizer.equals(StepRules.TORCH)
              ? "steps.optimizer = torch needs a PyTorch model with the option optimizer, as in 'python:net.py:make?optimizer=adamw'"
              : "steps.optimizer = %s contradicts the model's option optimizer: remove the key, or name the model without that option"
                  .formatted(optimizer));
    }
    if (optimizer.equals(StepRules.TORCH)) {
      if (momentum > 0 || settings.get(Keys.WEIGHT_DECAY) > 0) {
        throw new IllegalArgumentException(
            "steps.momentum and steps.weight-decay have no effect on the model's own optimizer: set them where that is made");
      }
      return settings.text(Keys.STEP_SIZE.name()).equals(Key.AUTO)
          ? OptimizerSettings.Rule.TORCH_WITH_OWN_RATE
          : OptimizerSettings.Rule.TORCH;
    }
    if (optimizer.equals("sgd") && momentum > 0) {
      throw new IllegalArgumentException(
          "steps.momentum = "
              + momentum
              + " has no effect with steps.optimizer = sgd: choose momentum, or leave the optimizer unset");
    }
    if (optimizer.equals("momentum") && momentum == 0) {
      throw new IllegalArgumentException(
          "steps.momentum must be above 0 for steps.optimizer = momentum; 0.9 is typical");
    }
    return OptimizerSettings.Rule.valueOf(optimizer.toUpperCase(Locale.ROOT));
  }

  private StepSchedule schedule(RunDescription.Limits limits) {
    double learningRate = resolver.get(Keys.STEP_SIZE);
    if (settings.get(Keys.SCHEDULE).equals("constant")) {
      return StepSchedule.constant(learningRate);
    }
    StepSchedule.Shape shape = StepSchedule.Shape.named(settings.get(Keys.SCHEDULE));
    boolean isStepped = shape == StepSchedule.Shape.MULTISTEP;
    return new StepSchedule(
        shape,
        learningRate,
        limits.updates(),
        (long) (limits.seconds() * NANOS_PER_SECOND),
        isStepped ? settings.get(Keys.MILESTONES) : List.of(),
        isStepped ? settings.get(Keys.GAMMA) : 1,
        shape == StepSchedule.Shape.WARMUP_COSINE
            ? settings.get(Keys.WARMUP)
            : StepSchedule.COSINE_WARMUP_UPDATES);
  }

  private DivergenceSettings divergence() {
    return new DivergenceSettings(
        settings.get(Keys.PARAMETER_BOUND),
        DivergenceSettings.DEFAULT_LOSS_BOUND,
        settings.get(Keys.RECOVERY).equals("restart")
            ? DivergenceSettings.Recovery.RESTART_FROM_PUSH
            : DivergenceSettings.Recovery.STAY_OUT);
  }

  private RunDescription.Clock clock() {
    return new RunDescription.Clock(
        settings.get(Keys.CLOCK),
        new UpdatePace(
            settings.get(Keys.UPDATE_RATE),
            (long) (settings.get(Keys.COMPUTE_DELAY) * NANOS_PER_SECOND)),
        settings.get(Keys.SPEEDS),
        resolver.get(Keys.LEAD),
        settings.get(Keys.SPARE_SLOW_NODES));
  }

  private RunDescription.Gossip gossip() {
    return new RunDescription.Gossip(
        protocol(),
        settings.get(Keys.CAPACITY),
        settings.get(Keys.GOSSIP_RATE),
        new CapacitySettings.Law(
            resolver.get(Keys.STALENESS_TARGET),
            settings.get(Keys.FEEDBACK),
            settings.get(Keys.FEEDBACK_GAIN)),
        mixing(),
        algorithm(),
        settings.get(Keys.GOSSIP_TIMEOUT),
        resolver.get(Keys.CONTROL).equals(ControlRules.OFF)
            ? ControlSettings.OFF
            : ControlRules.read(
                settings,
                resolver.get(Keys.BETWEEN_MACHINES),
                resolver.get(Keys.MAX_STALENESS),
                resolver.isAtSites()));
  }

  private GossipMixingRule mixing() {
    return switch (settings.get(Keys.MIXING)) {
      case "age" -> new GossipMixingRule.AgeWeighted();
      case "staleness" -> new GossipMixingRule.StalenessWeighted();
      default -> new GossipMixingRule.Uniform(settings.get(Keys.WEIGHT));
    };
  }

  private String protocol() {
    return algorithm.spec().has(Capability.PAIRWISE_EXCHANGE)
        ? EXCHANGE
        : settings.get(Keys.PROTOCOL);
  }

  private AlgorithmSettings algorithm() {
    String name = algorithm.spec().name();
    if (algorithm.spec().timing() == Timing.GOSSIP && algorithm.values().isCustom()) {
      requirePlainPushes("always pushes, and mixes in its own onMessage");
    } else if (algorithm.spec().timing() == Timing.GOSSIP) {
      requireDefault(
          "algorithm.mixing",
          RobustRules.NONE,
          "needs the models of several learners at once, and " + name + " mixes each on arrival");
      if (protocol().equals(EXCHANGE)) {
        requireDefault(
            "algorithm.compression",
            Compressors.NONE,
            "changes what is sent, and exchange keeps the exact sum of two models");
      } else if (!mixing().equals(GossipMixingRule.half())) {
        requireDefault(
            "algorithm.compression",
            Compressors.NONE,
            "chooses the weight of a push itself, in place of gossip.mixing and gossip.weight");
      }
      if (!algorithm.values().keepsAverage()) {
        return AlgorithmSettings.GOSSIP.compressedBy(algorithm.values().compression());
      }
      requirePlainPushes("always pushes and mixes with the weight 0.5");
    }
    return algorithm.values();
  }

  /** Refuses the options of plain gossip that the other kinds of push gossip do not have. */
  private void requirePlainPushes(String reason) {
    for (Key<?> key : RunRules.PLAIN_GOSSIP_KEYS) {
      if (!settings.isDefault(key)) {
        throw settings.refused(
            key.name(),
            "%s %s; remove this option, or use --algorithm gossip"
                .formatted(algorithm.spec().name(), reason));
      }
    }
  }

  private void requireDefault(String key, String defaultValue, String reason) {
    String value = settings.text(key);
    if (!value.equals(defaultValue) && !value.equals(Key.AUTO)) {
      throw settings.refused(
          key,
          "%s %s; --algorithm swift or another of 'starling algorithms' supports it"
              .formatted(value, reason));
    }
  }

  /** Merges the events of {@code churn.events} and {@code churn.trace}. */
  private ChurnPlan churn() {
    int learners = settings.get(Keys.LEARNERS);
    List<ChurnEvent> events =
        new ArrayList<>(
            settings.checked(
                "churn.events", () -> ChurnTrace.ofKey(settings.get(Keys.CHURN_EVENTS), learners)));
    String trace = settings.get(Keys.CHURN_TRACE);
    if (!trace.isEmpty()) {
      events.addAll(
          settings.checked("churn.trace", () -> ChurnTrace.ofFile(Path.of(trace), learners)));
    }
    return new ChurnPlan(events, settings.get(Keys.CHURN_DETECTION));
  }

  private RunDescription.Faults faults() {
    RunDescription.Faults faults =
        new RunDescription.Faults(
            settings.get(Keys.FAULTS_LOSS),
            settings.get(Keys.FAULTS_DELAY),
            settings.get(Keys.FAULTS_DUPLICATION),
            settings.get(Keys.FAULTS_LINKS),
            settings.get(Keys.FAULTS_EGRESS),
            settings.get(Keys.FAULTS_ATTACK));
    if (!settings.get(Keys.FAULTS_ENABLED)) {
      requireOff("faults.loss", faults.loss() == 0, "loses pushes");
      requireOff("faults.delay", faults.delayOfPush().isNone(), "delays pushes");
      requireOff("faults.duplication", faults.duplication() == 0, "duplicates pushes");
      requireOff("faults.egress", faults.egressBytesPerSecond() == 0, "slows a node's link");
      requireOff("faults.attack", faults.attack().isBlank(), "makes learners Byzantine");
    }
    return faults;
  }

  private void requireOff(String key, boolean isOff, String whatItDoes) {
    if (!isOff) {
      throw settings.refused(
          key,
          whatItDoes
              + " on purpose, for tests and experiments only; set faults.enabled = true if that is"
              + " meant");
    }
  }
}
