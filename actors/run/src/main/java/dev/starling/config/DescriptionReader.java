package dev.starling.config;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.async.CompressedPush;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.data.partition.Partitioners;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.model.Models;
import dev.starling.run.Checkpoints;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnPlan;
import dev.starling.run.DataPlacement;
import dev.starling.run.NamedTopology;
import dev.starling.run.RunDescription;
import dev.starling.topology.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Makes the description of a run from its settings, key by key. */
final class DescriptionReader {
  private static final String EXCHANGE = "exchange";
  private static final String ACCURACY = "accuracy:";
  private static final int MANY = Integer.MAX_VALUE;
  private static final String UNNAMED = "unnamed";

  private final Settings settings;
  private final AlgorithmKeys algorithm;

  DescriptionReader(Settings settings, AlgorithmKeys algorithm) {
    this.algorithm = algorithm;
    this.settings = settings;
  }

  /** The description, without a name of its own, and with parts that exist. */
  RunDescription read() {
    RunDescription run = settings.checked(this::describe);
    requireUsable(run);
    return run;
  }

  /** Returns the model's name; run.normalizer travels to the nodes as an option of that name. */
  private String model() {
    String model = FilePaths.absolute("run.model", settings.text("run.model"));
    boolean ignores = settings.choice("run.normalizer", "use", "ignore").equals("ignore");
    String option = "normalizer=ignore";
    return ignores && model.startsWith("dl4j:") && !model.endsWith(option)
        ? model + (model.contains("?") ? "&" : "?") + option
        : model;
  }

  private RunDescription describe() {
    return new RunDescription(
        UNNAMED,
        settings.whole("run.seed"),
        settings.wholeWithin("run.learners", 1, MANY),
        data(),
        model(),
        settings.text("run.topology"),
        settings.choice("run.init", "common", "own").equals("common"),
        limits(),
        steps(),
        clock(),
        gossip(),
        new RunDescription.Versions(
            settings.wholeWithin("versions.full-up-to", 1, MANY),
            settings.wholeWithin("versions.tracked", 1, MANY)),
        new RunDescription.Divergence(
            settings.number("divergence.parameter-bound"),
            settings.choice("divergence.recovery", "restart", "stay-out").equals("restart")),
        new RunDescription.Measuring(
            settings.seconds("measuring.evaluation"),
            settings.seconds("measuring.grid"),
            settings.seconds("measuring.window")),
        faults(),
        churn(),
        new Checkpoints(settings.text("checkpoint.dir"), settings.seconds("checkpoint.interval")),
        FilePaths.absolute("run.from", settings.text("run.from")),
        settings.wholeWithin("run.stages", 1, MANY),
        Stream.of(settings.text("run.stage-nodes").split("[,;]", -1))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .toList());
  }

  /**
   * Refuses early what the parts of a run would refuse later, so that the message tells the place.
   */
  private void requireUsable(RunDescription run) {
    settings.checked("run.model", () -> Models.parse(run.model()));
    settings.checked("data.split", () -> Partitioners.parse(run.data().split()));
    Topology topology =
        settings.checked(
            "run.topology", () -> NamedTopology.open(run.topology(), run.learners(), run.seed()));
    if (run.gossip().isByUpdates()) {
      settings.checked(
          AlgorithmKeys.NAME, () -> algorithm.spec().requireFits(topology, algorithm.values()));
    }
    if (run.gossip().isPackedPush()) {
      settings.checked(
          "algorithm.compression",
          () -> CompressedPush.requireFits(topology, run.gossip().algorithm().compression()));
    }
    settings.checked(
        "gossip.feedback-gain",
        () ->
            new CapacitySettings.Law(
                run.gossip().stalenessTarget(),
                run.gossip().feedback(),
                run.gossip().feedbackGain()));
  }

  private RunDescription.Data data() {
    boolean isLocal = settings.choice("data.placement", "shared", "local").equals("local");
    return new RunDescription.Data(
        TableKeys.source(settings),
        settings.text("data.split"),
        isLocal ? DataPlacement.LOCAL : DataPlacement.SHARED,
        settings.choice("data.class-weights", "none", "balanced").equals("balanced"),
        "");
  }

  private RunDescription.Limits limits() {
    return new RunDescription.Limits(
        settings.whole("run.updates"),
        settings.number("run.seconds"),
        untilAccuracy(),
        settings.wholeWithin("run.patience", 0, MANY));
  }

  private double untilAccuracy() {
    String text = settings.text("run.until");
    if (text.isEmpty()) {
      return 0;
    }
    try {
      double accuracy =
          text.startsWith(ACCURACY) ? Double.parseDouble(text.substring(ACCURACY.length())) : 0;
      if (accuracy > 0 && accuracy <= 1) {
        return accuracy;
      }
    } catch (NumberFormatException e) {
      throw untilRefused();
    }
    throw untilRefused();
  }

  private RunConfigException untilRefused() {
    return settings.refused(
        "run.until", "must be accuracy:SHARE with a share in (0, 1], such as accuracy:0.85");
  }

  private RunDescription.Steps steps() {
    return new RunDescription.Steps(
        settings.wholeWithin("steps.tau", 1, MANY),
        settings.wholeWithin("steps.batch", 1, MANY),
        settings.text("steps.optimizer"),
        settings.number("steps.size"),
        settings.text("steps.schedule"),
        settings.number("steps.momentum"),
        settings.number("steps.weight-decay"),
        settings.flag("steps.atomic"),
        settings.choice("steps.objective", "pooled", "per-learner").equals("pooled"));
  }

  private RunDescription.Clock clock() {
    return new RunDescription.Clock(
        settings.text("clock.kind"),
        settings.number("clock.update-rate"),
        settings.seconds("clock.compute-delay"),
        settings.numbers("clock.speeds"),
        settings.wholeWithin("clock.lead", 0, MANY),
        settings.flag("clock.spare-slow-nodes"));
  }

  private RunDescription.Gossip gossip() {
    return new RunDescription.Gossip(
        protocol(),
        settings.text("gossip.capacity"),
        settings.number("gossip.rate"),
        settings.number("gossip.staleness-target"),
        settings.flag("gossip.feedback"),
        settings.number("gossip.feedback-gain"),
        settings.text("gossip.mixing"),
        settings.number("gossip.weight"),
        algorithm());
  }

  private String protocol() {
    return algorithm.spec().has(Capability.PAIRWISE_EXCHANGE)
        ? EXCHANGE
        : settings.text("gossip.protocol");
  }

  private AlgorithmSettings algorithm() {
    String name = algorithm.spec().name();
    if (algorithm.spec().timing() == Timing.GOSSIP) {
      requireUsual(
          "algorithm.mixing",
          RobustRules.NONE,
          "needs the models of several learners at once, and " + name + " mixes each as it comes");
      if (protocol().equals(EXCHANGE)) {
        requireUsual(
            "algorithm.compression",
            Compressors.NONE,
            "changes what is sent, and exchange keeps the exact sum of two models");
      } else if (!settings.text("gossip.mixing").equals("uniform")
          || settings.number("gossip.weight") != 0.5) {
        requireUsual(
            "algorithm.compression",
            Compressors.NONE,
            "chooses the weight of a push itself, in place of gossip.mixing and gossip.weight");
      }
      return AlgorithmSettings.GOSSIP.packedBy(settings.text("algorithm.compression"));
    }
    return algorithm.values();
  }

  private void requireUsual(String key, String usual, String reason) {
    String value = settings.text(key);
    if (!value.equals(usual)) {
      throw settings.refused(
          key,
          value
              + " "
              + reason
              + "; --algorithm swift or another of 'starling algorithms' would do");
    }
  }

  /** The events of the key and those of the file. */
  private ChurnPlan churn() {
    int learners = settings.wholeWithin("run.learners", 1, MANY);
    List<ChurnEvent> events =
        new ArrayList<>(
            settings.checked(
                "churn.events", () -> ChurnTrace.ofKey(settings.text("churn.events"), learners)));
    String trace = settings.text("churn.trace");
    if (!trace.isEmpty()) {
      events.addAll(
          settings.checked("churn.trace", () -> ChurnTrace.ofFile(Path.of(trace), learners)));
    }
    return new ChurnPlan(events, settings.seconds("churn.detection"));
  }

  private RunDescription.Faults faults() {
    RunDescription.Faults faults =
        new RunDescription.Faults(
            settings.number("faults.loss"),
            settings.text("faults.delay"),
            settings.number("faults.duplication"),
            settings.text("faults.links"),
            settings.number("faults.egress"),
            settings.text("faults.attack"));
    if (!settings.flag("faults.enabled")) {
      requireOff("faults.loss", faults.loss() == 0, "loses pushes");
      requireOff("faults.delay", faults.delayOfPush().isNone(), "holds pushes back");
      requireOff("faults.duplication", faults.duplication() == 0, "doubles pushes");
      requireOff("faults.egress", faults.egressBytesPerSecond() == 0, "slows a node's link");
      requireOff("faults.attack", faults.attack().isBlank(), "leads learners astray");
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
