package dev.starling.config;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds keys that were set but that another key keeps from having an effect. */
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
          new Rule("gossip.rate", "algorithm.name", "gossip", "exchange"),
          new Rule("gossip.staleness-target", "algorithm.name", "gossip", "exchange"),
          new Rule("gossip.mixing", "algorithm.name", "gossip"),
          new Rule("gossip.protocol", "algorithm.name", "gossip", "exchange"),
          new Rule("data.validation", "data.placement", "shared"),
          new Rule("data.test", "data.placement", "shared"),
          new Rule("bounds.cache", "bounds.enabled", "true"));

  /** Of the opportunistic schemes, which take either; the other capacities have rules above. */
  private static final Rule TARGET_BESIDE_RATE =
      new Rule("gossip.staleness-target", "gossip.rate", "0");

  private static final String CHECKPOINTS = "checkpoint.dir";

  private static final List<String> REAL_TIME_ALONE =
      List.of("faults.delay", "faults.duplication", "faults.links", "faults.egress", CHECKPOINTS);

  private static final List<String> CHURN = List.of("churn.events", "churn.trace", "churn.mean-up");

  private IdleKeys() {}

  /** One line for each key that is for real time alone, and for idle checkpoints. */
  static List<String> warningsInVirtualTime(Settings settings, RunKeys keys) {
    List<String> lines = new ArrayList<>();
    for (String key : REAL_TIME_ALONE) {
      String like =
          key.equals(CHECKPOINTS) ? "churn.checkpoint is its like" : "network has its like";
      if (isSet(key, settings, keys)) {
        lines.add(settings.idle(key, "it is for real time alone, " + like));
      }
    }
    if (isSet("churn.checkpoint", settings, keys)
        && CHURN.stream().noneMatch(churn -> isSet(churn, settings, keys))) {
      lines.add(
          settings.idle(
              "churn.checkpoint",
              "nobody comes back without churn.events, churn.trace or churn.mean-up"));
    }
    return lines;
  }

  /** A real natural clock is as fast as its machine. */
  static Stream<String> warningsInRealTime(Settings settings, RunKeys keys) {
    return new Rule("clock.speeds", "clock.kind", "paced").warning(settings, keys);
  }

  /** One line for each. */
  static List<String> warnings(Settings settings, RunKeys keys) {
    boolean isOpportunistic = !List.of("law", "fixed").contains(settings.text("gossip.capacity"));
    List<String> lines = new ArrayList<>();
    Stream.concat(RULES.stream(), Stream.of(TARGET_BESIDE_RATE).filter(rule -> isOpportunistic))
        .flatMap(rule -> rule.warning(settings, keys))
        .forEach(lines::add);
    if (isSet("checkpoint.interval", settings, keys) && !isSet(CHECKPOINTS, settings, keys)) {
      lines.add(settings.idle("checkpoint.interval", CHECKPOINTS + " names no directory"));
    }
    if (isSet("run.init", settings, keys) && !settings.text("run.from").isEmpty()) {
      lines.add(settings.idle("run.init", "all learners begin from the model that run.from names"));
    }
    return lines;
  }

  private static boolean isSet(String key, Settings settings, RunKeys keys) {
    return !settings.shown(key).equals(keys.exampleOf(key));
  }

  /** {@code key} has an effect only where {@code ruler} is one of {@code wanted}. */
  private record Rule(String key, String ruler, List<String> wanted) {
    Rule(String key, String ruler, String... wanted) {
      this(key, ruler, List.of(wanted));
    }

    Stream<String> warning(Settings settings, RunKeys keys) {
      String ruling = settings.text(ruler);
      if (!isSet(key, settings, keys) || wanted.contains(ruling)) {
        return Stream.empty();
      }
      return Stream.of(
          settings.idle(
              key, "%s is %s, not %s".formatted(ruler, ruling, String.join(" or ", wanted))));
    }
  }
}
