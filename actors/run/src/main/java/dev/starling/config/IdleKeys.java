package dev.starling.config;

import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Warns about keys that are set but have no effect, because of another key or of the host. */
final class IdleKeys {
  private static final List<Rule> RULES =
      List.of(
          new Rule(
              "gossip.rate", "gossip.capacity", "fixed", "own-model", "freshest", "last-updater"),
          new Rule(
              "gossip.staleness-target",
              "gossip.capacity",
              "law",
              "own-model",
              "freshest",
              "last-updater"),
          new Rule("gossip.feedback", "gossip.capacity", "law"),
          new Rule("gossip.feedback-gain", "gossip.capacity", "law"),
          new Rule("gossip.weight", "gossip.mixing", "uniform"),
          new Rule("clock.update-rate", "clock.kind", "paced"),
          new Rule("clock.compute-delay", "clock.kind", "paced"),
          new Rule("clock.lead", "clock.kind", "natural"),
          new Rule("clock.spare-slow-nodes", "clock.kind", "natural"),
          new Rule("gossip.mixing", "algorithm.name", "gossip"),
          new Rule("gossip.protocol", "algorithm.name", "gossip", "exchange"),
          new Rule("data.validation", "data.placement", "shared"),
          new Rule("data.test", "data.placement", "shared"),
          new Rule("bounds.cache", "bounds.enabled", "true"));

  /** For the opportunistic schemes, which take a rate or a target; RULES covers the others. */
  private static final Rule TARGET_BESIDE_RATE =
      new Rule("gossip.staleness-target", "gossip.rate", "0");

  private static final String MAX_STALENESS = Keys.MAX_STALENESS.name();
  private static final String CHECKPOINTS = "checkpoint.dir";

  private static final List<String> REAL_TIME_ONLY =
      List.of("faults.delay", "faults.duplication", "faults.links", "faults.egress", CHECKPOINTS);

  private static final List<String> CHURN = List.of("churn.events", "churn.trace", "churn.mean-up");

  private IdleKeys() {}

  /** Returns one line for each key that is set but has no effect in a simulation. */
  static List<IdleKey> warningsInVirtualTime(Settings settings) {
    List<IdleKey> lines = new ArrayList<>();
    for (String key : REAL_TIME_ONLY) {
      String like =
          key.equals(CHECKPOINTS)
              ? "simulations use churn.checkpoint"
              : "simulations use the network section";
      if (isSet(key, settings)) {
        lines.add(settings.idle(key, "it applies only in real time; " + like));
      }
    }
    if (settings.get(Keys.MACHINES) == 0) {
      Keys.all().stream()
          .filter(key -> key.section().equals("machines") && isSet(key.name(), settings))
          .forEach(key -> lines.add(settings.idle(key.name(), "machines.count is 0")));
    }
    if (settings.get(Keys.MACHINES) < 2
        && isSet(MAX_STALENESS, settings)
        && !pushes(settings)
        && !ControlRules.choosesLength(settings)) {
      lines.add(
          settings.idle(
              MAX_STALENESS, "it applies between machines, and machines.count is below 2"));
    }
    String factors = Keys.NETWORK_BANDWIDTH_FACTORS.name();
    if (isSet(factors, settings) && settings.get(Keys.NETWORK_BANDWIDTH) == 0) {
      lines.add(settings.idle(factors, "network.bandwidth is 0, which means no limit"));
    }
    if (isSet("churn.checkpoint", settings)
        && CHURN.stream().noneMatch(churn -> isSet(churn, settings))) {
      lines.add(
          settings.idle(
              "churn.checkpoint",
              "no learner returns without churn.events, churn.trace or churn.mean-up"));
    }
    return lines;
  }

  /** Returns one line for each key that is set but has an effect only in a simulation. */
  static List<IdleKey> warningsInRealTime(Settings settings) {
    // In real time, only the machine determines the speed of a free-running learner.
    Stream<IdleKey> speeds = new Rule("clock.speeds", "clock.kind", "paced").warning(settings);
    return Stream.concat(
            speeds,
            Keys.all().stream()
                .filter(key -> key.isSimulationOnly() && isSet(key.name(), settings))
                .map(key -> settings.idle(key.name(), "it applies only to simulations")))
        .toList();
  }

  /** Returns one line for each key that is set but disabled by another key. */
  static List<IdleKey> warnings(Settings settings, AlgorithmSpec algorithm) {
    boolean isOpportunistic = !List.of("law", "fixed").contains(settings.text("gossip.capacity"));
    List<IdleKey> lines = new ArrayList<>();
    Stream.concat(RULES.stream(), Stream.of(TARGET_BESIDE_RATE).filter(rule -> isOpportunistic))
        .flatMap(rule -> rule.warning(settings))
        .forEach(lines::add);
    if (algorithm.timing() != Timing.GOSSIP) {
      String reason =
          "algorithm.name is %s, not %s"
              .formatted(
                  algorithm.name(),
                  algorithm.isCustom()
                      ? "a class that implements GossipAlgorithm"
                      : String.join(" or ", AlgorithmRegistry.names(Timing.GOSSIP)));
      Stream.of("gossip.rate", "gossip.staleness-target")
          .filter(key -> isSet(key, settings))
          .forEach(key -> lines.add(settings.idle(key, reason)));
    }
    if (isSet(MAX_STALENESS, settings) && pushes(settings)) {
      lines.add(
          settings.idle(
              MAX_STALENESS, "gossip.between-machines is push, not exchange; --dry-run shows why"));
    }
    if (isSet("checkpoint.interval", settings) && !isSet(CHECKPOINTS, settings)) {
      lines.add(settings.idle("checkpoint.interval", CHECKPOINTS + " names no directory"));
    }
    if (settings.get(Keys.DP_EPSILON) == 0) {
      Keys.all().stream()
          .filter(key -> key.section().equals("privacy") && key != Keys.DP_EPSILON)
          .filter(
              key ->
                  settings.get(key) instanceof Double value
                      && value != Double.parseDouble(key.example()))
          .forEach(key -> lines.add(settings.idle(key.name(), "privacy.epsilon is 0")));
    }
    if (isSet("run.init", settings) && !settings.text("run.from").isEmpty()) {
      lines.add(settings.idle("run.init", "all learners begin from the model that run.from names"));
    }
    return lines;
  }

  private static boolean pushes(Settings settings) {
    return settings.get(Keys.BETWEEN_MACHINES).equals(ControlRules.PUSH);
  }

  private static boolean isSet(String key, Settings settings) {
    String value = settings.shown(key);
    String example = Settings.exampleOf(key);
    // A stored configuration spells the number 1 as 1.0.
    return !List.of(example, example + ".0", Key.AUTO).contains(value);
  }

  /** States that {@code key} has an effect only if {@code ruler} has one of the wanted values. */
  private record Rule(String key, String ruler, List<String> wanted) {
    Rule(String key, String ruler, String... wanted) {
      this(key, ruler, List.of(wanted));
    }

    Stream<IdleKey> warning(Settings settings) {
      String ruling = settings.text(ruler);
      if (!isSet(key, settings) || wanted.contains(ruling)) {
        return Stream.empty();
      }
      return Stream.of(
          settings.idle(
              key, "%s is %s, not %s".formatted(ruler, ruling, String.join(" or ", wanted))));
    }
  }
}
