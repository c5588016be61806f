package dev.starling.config;

import static dev.starling.keys.Keys.ALGORITHM;
import static dev.starling.keys.Keys.ATOMIC;
import static dev.starling.keys.Keys.BETWEEN_MACHINES;
import static dev.starling.keys.Keys.CAPACITY;
import static dev.starling.keys.Keys.CLOCK;
import static dev.starling.keys.Keys.COMPRESSION;
import static dev.starling.keys.Keys.CONTROL;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.FAULTS_EGRESS;
import static dev.starling.keys.Keys.FEEDBACK;
import static dev.starling.keys.Keys.LEAD;
import static dev.starling.keys.Keys.LEARNERS;
import static dev.starling.keys.Keys.MAX_STALENESS;
import static dev.starling.keys.Keys.MEAN_UPDATES;
import static dev.starling.keys.Keys.MIXING;
import static dev.starling.keys.Keys.MODEL;
import static dev.starling.keys.Keys.NETWORK_BANDWIDTH;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.PROTOCOL;
import static dev.starling.keys.Keys.RECOVERY;
import static dev.starling.keys.Keys.SCHEDULE;
import static dev.starling.keys.Keys.SPLIT;
import static dev.starling.keys.Keys.STAGES;
import static dev.starling.keys.Keys.STALENESS_TARGET;
import static dev.starling.keys.Keys.TAU;
import static dev.starling.keys.Keys.TOPOLOGY;
import static dev.starling.keys.Keys.UPDATES;
import static dev.starling.keys.Keys.WEIGHT;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.gossiprate.ShortRun;
import dev.starling.keys.Key;
import dev.starling.model.TorchSpec;
import dev.starling.python.PythonCode;
import java.util.List;

/**
 * The rules for the nodes' controllers, and for the values that a controller may change during the
 * run. Those keys stay {@code auto} in the run directory.
 */
final class ControlRules {
  static final String OFF = "off";
  private static final String ON = "on";
  static final String PUSH = "push";
  private static final String EXCHANGE = "exchange";

  static final List<Rule<?>> RULES =
      List.of(
          Rule.of(CONTROL, ControlRules::control)
              .reads(MODEL)
              .reads(ALGORITHM, PROTOCOL, COMPRESSION, CAPACITY, FEEDBACK)
              .reads(TOPOLOGY, STAGES, CLOCK, NETWORK_BANDWIDTH, FAULTS_EGRESS)
              .alsoFor(ON),
          Rule.of(COMPRESSION, ControlRules::compression)
              .reads(ALGORITHM, CONTROL)
              .alsoFor(Compressors.ADAPTIVE),
          Rule.of(BETWEEN_MACHINES, ControlRules::betweenMachines)
              .reads(
                  ALGORITHM,
                  CONTROL,
                  CLOCK,
                  MIXING,
                  WEIGHT,
                  DP_EPSILON,
                  TAU,
                  ATOMIC,
                  LEAD,
                  RECOVERY)
              .alsoFor(EXCHANGE),
          Rule.of(TAU, ControlRules::tau),
          StalenessBoundRule.RULE,
          Rule.of(STALENESS_TARGET, ControlRules::stalenessTarget)
              .reads(ALGORITHM, SCHEDULE, SPLIT, PLACEMENT, MODEL),
          Rule.of(LEAD, ControlRules::lead).reads(ALGORITHM, CONTROL, LEARNERS, STAGES, CLOCK));

  /**
   * Up to this many learners, a third of the others is a single learner, whose known version is
   * often stale by chance. The default staleness bound would then slow equally fast learners by a
   * fifth or more.
   */
  private static final int FEW_LEARNERS = 4;

  /** Sum of the staleness bounds in such a small run, equal to that of 16 learners. */
  private static final int LEADS_OF_FEW = 32;

  /**
   * Known versions are about one update old, so a learner whose lead spans fewer of the longer
   * updates than this would wait all the time.
   */
  private static final int MIN_LEAD_PER_LENGTH = 4;

  /** A run keeps at least this many of the longest updates, so that its models still agree. */
  private static final int MIN_LONG_UPDATES = 50;

  /**
   * The staleness target of a run that ends on a plateau. Such a run makes up for stale models by
   * further steps, and on non-IID tables it needs no further ones up to about this staleness.
   */
  private static final double TARGET_UNTIL_PLATEAU = 5;

  /**
   * The learners' models then agree after nearly every step, as those of a synchronous loop do.
   * Real lanes answer only between their steps, and so exchange as often as they can.
   */
  private static final double TARGET_OF_OWN_OPTIMIZER = 0.25;

  private ControlRules() {}

  /** Returns what resolved settings leave to a controller that is on. */
  static ControlSettings read(
      Settings settings, String betweenMachines, double maxStalenessSteps, boolean isAtSites) {
    if (betweenMachines.equals(EXCHANGE)) {
      ControlSettings exchange =
          ControlSettings.ofExchange(
              settings.unlessAuto(COMPRESSION).isEmpty(),
              choosesLength(settings)
                  ? longestOfRun(settings, ControlSettings.MAX_EXCHANGE_LENGTH)
                  : 1,
              maxStalenessSteps == 0
                  ? Double.POSITIVE_INFINITY
                  : maxStalenessSteps / settings.unlessAuto(TAU).orElse(1));
      if (PythonCode.isNamedBy(settings.get(MODEL))) {
        // Stale models can cost a convolutional network a point of accuracy at 8 steps.
        exchange = exchange.withShortUpdates();
      }
      // A short run, or one of automatic length, takes no further steps that would make up for
      // staleness.
      boolean isBoundedForLength =
          maxStalenessSteps > 0
              && settings.unlessAuto(MAX_STALENESS).isEmpty()
              && settings
                  .unlessAuto(UPDATES)
                  .map(stated -> ShortRun.is(stated) && !isAtSites)
                  .orElse(true);
      return isBoundedForLength ? exchange.relievingLanes() : exchange;
    }
    boolean isNatural = settings.get(CLOCK).equals("natural");
    boolean isIid = RunRules.isIid(settings.get(SPLIT), settings.get(PLACEMENT));
    boolean mayLengthen =
        (isNatural || isAtSites) && settings.unlessAuto(TAU).isEmpty() && !settings.get(ATOMIC);
    return new ControlSettings(
        true,
        settings.unlessAuto(COMPRESSION).isEmpty(),
        // Sites keep their pace, so a late push sets its receiver back by the whole delay. On long
        // links, that costs more than the drift between rare pushes does.
        mayLengthen ? maxUpdateLength(settings, isIid || isAtSites) : 1,
        isNatural,
        settings.unlessAuto(LEAD).isEmpty(),
        isIid);
  }

  /** Returns whether resolved settings leave the steps per update to the cost of gossip. */
  static boolean choosesLength(Settings settings) {
    return settings.unlessAuto(STALENESS_TARGET).isEmpty() && settings.unlessAuto(TAU).isEmpty();
  }

  /** Returns the longest update that the run's length allows, from 1 to {@code limit}. */
  private static int longestOfRun(Settings settings, int limit) {
    long updates = settings.unlessAuto(UPDATES).orElseGet(() -> settings.get(MEAN_UPDATES));
    return updates == 0 ? limit : (int) Math.max(1, Math.min(limit, updates / MIN_LONG_UPDATES));
  }

  private static int maxUpdateLength(Settings settings, boolean mayBeLong) {
    int byData = ControlSettings.MAX_NON_IID_LENGTH;
    if (mayBeLong) {
      byData = Math.max(byData, longestOfRun(settings, ControlSettings.MAX_IID_LENGTH));
    }
    int lead = settings.unlessAuto(LEAD).orElse(0);
    return lead == 0 ? byData : Math.max(1, Math.min(byData, lead / MIN_LEAD_PER_LENGTH));
  }

  private static Choice<String> control(Inputs in) {
    String missing = missingForControl(in);
    if (in.stated(CONTROL).isPresent()) {
      if (!missing.isEmpty()) {
        throw in.refused("on requires " + missing);
      }
      return null;
    }
    if (missing.isEmpty() && (in.is(CLOCK, "natural") || in.sites().isPresent())) {
      return Choice.of(ON, "a controller holds the staleness target between machines").keptAuto();
    }
    String needed = missing.isEmpty() ? "clock.kind = natural" : missing;
    Choice<String> off =
        Choice.of(OFF, "the controller between machines is on only with " + needed);
    // That default is no side effect of an option.
    return exchangesForOwnOptimizer(in) ? off : off.announced();
  }

  private static boolean exchangesForOwnOptimizer(Inputs in) {
    return in.algorithm().has(Capability.PAIRWISE_EXCHANGE)
        && TorchSpec.namesOptimizer(in.get(MODEL));
  }

  /** Returns the setting that a controller would need; empty if it lacks none. */
  private static String missingForControl(Inputs in) {
    String compression = in.stated(COMPRESSION).orElse(Compressors.NONE);
    // These two limits apply where there are no links between machines, and so no controller.
    boolean replacesCompression =
        compression.equals(Compressors.ADAPTIVE)
            && in.isDefault(NETWORK_BANDWIDTH)
            && in.isDefault(FAULTS_EGRESS);
    if (in.algorithm().timing() != Timing.GOSSIP
        || in.algorithm().isCustom()
        || in.algorithm().has(Capability.PAIRWISE_EXCHANGE)
        || !in.is(PROTOCOL, "push")
        || !(compression.equals(Compressors.NONE) || replacesCompression)) {
      return "the algorithm gossip, anchored-gossip or primal-gossip, with algorithm.compression = auto or none";
    }
    if (!in.is(CAPACITY, "law") || !in.get(FEEDBACK)) {
      return "gossip.capacity = law and gossip.feedback = true";
    }
    if (!in.is(TOPOLOGY, "complete")) {
      return "run.topology = complete";
    }
    return in.get(STAGES) > 1 ? "a run without pipeline stages" : "";
  }

  private static Choice<String> compression(Inputs in) {
    if (in.is(CONTROL, ON)) {
      return Choice.of(Compressors.NONE, "between machines, the controller may quantize pushes")
          .keptAuto();
    }
    if (in.stated(COMPRESSION).isPresent()) {
      return null;
    }
    Choice<String> declared =
        Choice.of(in.algorithm().defaultCompression(), "the default of " + in.algorithm().name());
    return in.algorithm().timing() == Timing.GOSSIP ? declared.keptAuto() : declared;
  }

  private static Choice<String> betweenMachines(Inputs in) {
    String missing = missingForExchange(in);
    if (in.stated(BETWEEN_MACHINES).isPresent()) {
      if (!missing.isEmpty()) {
        throw in.refused("exchange requires " + missing);
      }
      return null;
    }
    if (!missing.isEmpty()) {
      return Choice.of(PUSH, "an exchange requires " + missing);
    }
    boolean isPrimal = PrimalRules.isChosen(in);
    if (!isPrimal && !in.algorithm().name().equals(AlgorithmSettings.ANCHORED_GOSSIP)) {
      return Choice.of(PUSH, "only anchored-gossip and primal-gossip exchange by default");
    }
    if (in.get(DP_EPSILON) > 0) {
      return Choice.of(PUSH, "the drift correction would learn from the noise of DP-SGD");
    }
    if (in.stated(TAU).isPresent() && !isPrimal) {
      return pushSelectedBy(TAU);
    }
    if (in.get(ATOMIC)) {
      return pushSelectedBy(ATOMIC);
    }
    if (in.stated(LEAD).orElse(0) > 0) {
      return pushSelectedBy(LEAD);
    }
    // Stays auto, so that a stored configuration can be reused with options that need pushes.
    return Choice.of(EXCHANGE, "learners train while models cross the link").keptAuto();
  }

  /** The key limits the staleness in steps, which an exchange leaves to the link. */
  private static Choice<String> pushSelectedBy(Key<?> key) {
    String reason =
        "selected by %s in place of exchange, so learners wait for slow links and machines; set %s to choose";
    return Choice.of(PUSH, reason.formatted(key, BETWEEN_MACHINES)).announced();
  }

  /** Returns the setting that an exchange between machines would need; empty if it lacks none. */
  private static String missingForExchange(Inputs in) {
    if (in.isPacedAmongSites()) {
      return "the model tabular, or a run without sites";
    }
    if (!in.is(CLOCK, "natural")) {
      return "clock.kind = natural";
    }
    if (!in.is(CONTROL, ON)) {
      return "gossip.control = on";
    }
    if (!in.isDefault(RECOVERY)) {
      // A delegate that stays out would cut off its whole machine.
      return "divergence.recovery = restart";
    }
    return in.isDefault(MIXING) && in.isDefault(WEIGHT)
        ? ""
        : "the defaults of gossip.mixing and gossip.weight";
  }

  private static Choice<Integer> tau(Inputs in) {
    return Choice.of(1, "a controller may count several steps as one update").keptAuto();
  }

  private static Choice<Double> stalenessTarget(Inputs in) {
    if (PrimalRules.isChosen(in)) {
      return Choice.of(1.0, "a controller lengthens the update until gossip is cheap").keptAuto();
    }
    if (exchangesForOwnOptimizer(in)) {
      return Choice.of(
          TARGET_OF_OWN_OPTIMIZER, "a rate that suits one loop needs models that agree");
    }
    boolean toleratesStaleness =
        in.is(SCHEDULE, ValidationRules.PLATEAU)
            && in.algorithm().name().equals(AlgorithmSettings.ANCHORED_GOSSIP)
            && !RunRules.isIid(in.get(SPLIT), in.get(PLACEMENT));
    return toleratesStaleness
        ? Choice.of(TARGET_UNTIL_PLATEAU, "fresher models do not lower the plateau of the loss")
        : Choice.of(1.0, "the default");
  }

  private static Choice<Integer> lead(Inputs in) {
    if (PrimalRules.isChosen(in)) {
      return Choice.of(0, "under primal-gossip no learner waits for a slower one").keptAuto();
    }
    boolean areFew =
        in.get(LEARNERS) <= FEW_LEARNERS
            && in.is(STAGES, 1)
            && in.is(CLOCK, "natural")
            && in.algorithm().timing() == Timing.GOSSIP;
    Choice<Integer> lead =
        areFew
            ? Choice.of(LEADS_OF_FEW / in.get(LEARNERS), "32/n for gossip among n learners up to 4")
            : Choice.of(2, "the default staleness bound");
    return in.is(CONTROL, ON)
        ? Choice.of(lead.value(), lead.reason() + ", which the controller may widen").keptAuto()
        : lead;
  }
}
