package dev.starling.config;

import dev.starling.algorithm.Setting;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.run.ChurnEvent;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the parts of values that have no effect, for {@link IdleKeys}. Immutable. */
record IdleParts(Settings settings, int learners) {
  private static final Pattern PARTITION_START = Pattern.compile("(\\d+(?:\\.\\d*)?)-.*");

  /** Returns the parts that have no effect in a run of any length. */
  Stream<IdleKey> always() {
    return Stream.concat(
        Stream.of(Keys.SPEEDS, Keys.BURSTS, Keys.NETWORK_BANDWIDTH_FACTORS)
            .flatMap(this::withoutLearner),
        Stream.of(Keys.NETWORK_LATENCY, Keys.FAULTS_DELAY).flatMap(this::argumentOfNone));
  }

  /** Returns the parts that are due after the end of a run of this length. */
  Stream<IdleKey> dueAfter(double seconds) {
    String cause = "the run ends at " + Setting.format(Math.ceil(seconds * 1e3) / 1e3) + " s";
    Stream<IdleKey> events = entries(Keys.CHURN_EVENTS, event -> isLate(event, seconds), cause);
    Stream<IdleKey> partitions =
        entries(
            Keys.NETWORK_PARTITIONS,
            partition -> {
              Matcher start = PARTITION_START.matcher(partition);
              return start.matches() && Double.parseDouble(start.group(1)) > seconds;
            },
            cause);
    return Stream.of(events, partitions, lateBandwidths(seconds, cause)).flatMap(each -> each);
  }

  /**
   * Learner i of n has the entry ⌊i·entries/n⌋, so a list of more than n entries has unused ones.
   */
  private Stream<IdleKey> withoutLearner(Key<List<Double>> key) {
    List<Double> values = settings.numbers(key.name());
    if (values.size() <= learners) {
      return Stream.empty();
    }
    BitSet unused = new BitSet();
    unused.set(0, values.size());
    IntStream.range(0, learners)
        .forEach(id -> unused.clear((int) ((long) id * values.size() / learners)));
    String positions =
        unused.stream()
            .mapToObj(index -> Integer.toString(index + 1))
            .collect(Collectors.joining(", "));
    return Stream.of(
        settings.idlePart(
            key.name(),
            (unused.cardinality() == 1 ? "entry " : "each of the entries ") + positions,
            "the list has %d entries, and run.learners is %d".formatted(values.size(), learners)));
  }

  private Stream<IdleKey> argumentOfNone(Key<String> key) {
    String[] parts = settings.text(key.name()).strip().split(":", 2);
    return parts.length == 2 && parts[0].toLowerCase(Locale.ROOT).equals("none")
        ? Stream.of(
            settings.idlePart(
                key.name(), "'" + parts[1] + "'", "none takes no argument; use fixed:SECONDS"))
        : Stream.empty();
  }

  /** A join counts as used, because its learner is absent until then. */
  private boolean isLate(String event, double seconds) {
    return ChurnTrace.ofKey(event, learners).stream()
        .allMatch(each -> each.seconds() > seconds && each.kind() != ChurnEvent.Kind.JOIN);
  }

  private Stream<IdleKey> entries(Key<String> key, Predicate<String> isIdle, String cause) {
    List<String> all =
        Stream.of(settings.text(key.name()).split(";", -1))
            .map(String::strip)
            .filter(entry -> !entry.isEmpty())
            .toList();
    List<String> idle = all.stream().filter(isIdle).toList();
    if (idle.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        idle.size() == all.size()
            ? settings.idle(key.name(), cause)
            : settings.idlePart(key.name(), "'" + String.join("; ", idle) + "'", cause));
  }

  private Stream<IdleKey> lateBandwidths(double seconds, String cause) {
    String key = Keys.MACHINE_BANDWIDTH.name();
    double used = Math.floor(seconds / settings.unchecked(Keys.MACHINE_BANDWIDTH_PERIOD)) + 1;
    return used >= 1 && used < settings.numbers(key).size()
        ? Stream.of(
            settings.idlePart(
                key,
                "everything after entry " + (int) used,
                cause + ", and each entry lasts machines.bandwidth-period on all machines"))
        : Stream.empty();
  }
}
