package dev.starling.sim.sweep;

import dev.starling.config.AlgorithmKeys;
import dev.starling.config.IdleKey;
import dev.starling.config.RunConfigException;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the keys of a sweep that have no effect: before the runs from the rules of the
 * configuration, and afterwards from identical results, which needs no rule. Stateless.
 */
public final class IneffectiveKeys {

  private IneffectiveKeys() {}

  /**
   * Returns the configuration's warnings about a key that an arm chooses for itself, or that is
   * ignored wherever it is set. A shared value that only some arms ignore is normal in a
   * comparison.
   */
  public static List<String> beforeRuns(Experiment experiment) {
    Map<SweepPoint, List<IdleKey>> warnings = new LinkedHashMap<>();
    experiment.points().forEach(point -> warnings.put(point, point.trial().warnings()));
    return reported(experiment, warnings);
  }

  /**
   * Refuses a gossip rate that the staleness law overrides, unless it is a shared value that
   * another arm uses. The results would be labelled with a rate that no run had.
   *
   * @throws RunConfigException naming the rate
   */
  public static void requireRatesInEffect(Experiment experiment) {
    Map<SweepPoint, List<IdleKey>> warnings = new LinkedHashMap<>();
    for (SweepPoint point : experiment.points()) {
      warnings.put(point, point.trial().overriddenRate().stream().toList());
    }
    List<String> lines = reported(experiment, warnings);
    if (!lines.isEmpty()) {
      throw new RunConfigException(
          lines.getFirst()
              + "; set gossip.capacity = fixed beside the rate, and give the staleness law an arm without it");
    }
  }

  private static List<String> reported(
      Experiment experiment, Map<SweepPoint, List<IdleKey>> warnings) {
    Set<String> lines = new LinkedHashSet<>();
    for (SweepKey key : experiment.keys()) {
      boolean isAlwaysIgnored =
          experiment.points().stream()
              .filter(point -> !point.setting(key).isEmpty())
              .allMatch(point -> !about(key, warnings.get(point)).isEmpty());
      Map<String, List<SweepPoint>> arms = grouped(experiment.points(), SweepPoint::arm);
      arms.forEach((arm, points) -> {
        if (isAlwaysIgnored || isOwnChoice(key, points, experiment)) {
          String start = isAlwaysIgnored || arms.size() == 1 ? "" : inArm(arm);
          points.stream()
              .flatMap(point -> about(key, warnings.get(point)).stream())
              .forEach(line -> lines.add(start + line));
        }
      });
    }
    return List.copyOf(lines);
  }

  /** Returns whether an arm sweeps a key, or has a value that no other arm has. */
  private static boolean isOwnChoice(SweepKey key, List<SweepPoint> arm, Experiment experiment) {
    List<String> values = values(key, arm);
    if (values.size() > 1) {
      return true;
    }
    // An arm may state a setting of the other arms' algorithms, to fill that column of the results.
    return !AlgorithmKeys.isSetting(key.key())
        && experiment.points().stream()
            .filter(point -> values.contains(point.setting(key)))
            .allMatch(point -> point.arm().equals(arm.get(0).arm()));
  }

  /** Returns a sentence for each key whose values all gave the same results, bit for bit. */
  public static List<String> afterRuns(FinishedSweep sweep) {
    Experiment experiment = sweep.experiment();
    List<SweepPoint> run = experiment.points().stream().filter(p -> p.seeds() > 0).toList();
    List<String> lines = new ArrayList<>();
    for (SweepKey key : experiment.varied()) {
      if (changesNothing(key, run, sweep)) {
        lines.add(sentence(key, run));
        continue;
      }
      grouped(run, SweepPoint::arm)
          .forEach((arm, points) -> {
            if (changesNothing(key, points, sweep)) {
              lines.add(inArm(arm) + sentence(key, points));
            }
          });
    }
    return lines;
  }

  /**
   * Returns the keys that each point ignores among those that its arm sweeps: the configuration
   * says so of all their values, or the values gave the same results.
   */
  public static Map<SweepPoint, List<SweepKey>> byPoint(FinishedSweep sweep) {
    Experiment experiment = sweep.experiment();
    Map<SweepPoint, List<SweepKey>> ignored = new HashMap<>();
    Map<SweepPoint, List<IdleKey>> warnings = new HashMap<>();
    experiment.points().forEach(point -> ignored.put(point, new ArrayList<>()));
    for (List<SweepPoint> arm : grouped(experiment.points(), SweepPoint::arm).values()) {
      for (SweepKey key : experiment.varied()) {
        Predicate<SweepPoint> isIdle =
            point ->
                warnings.computeIfAbsent(point, each -> each.trial().warnings()).stream()
                    .anyMatch(idle -> idle.isWhole() && idle.key().equals(key.key()));
        differingOnlyIn(key, arm, experiment).stream()
            .filter(group -> areEqual(group, sweep) || group.stream().allMatch(isIdle))
            .forEach(group -> group.forEach(point -> ignored.get(point).add(key)));
      }
    }
    return ignored;
  }

  /** Returns whether some points differ only in {@code key}, and all such have equal results. */
  private static boolean changesNothing(
      SweepKey key, List<SweepPoint> points, FinishedSweep sweep) {
    List<List<SweepPoint>> comparable = differingOnlyIn(key, points, sweep.experiment());
    return !comparable.isEmpty() && comparable.stream().allMatch(group -> areEqual(group, sweep));
  }

  private static List<List<SweepPoint>> differingOnlyIn(
      SweepKey key, List<SweepPoint> points, Experiment experiment) {
    List<SweepKey> others = experiment.keys().stream().filter(each -> !each.equals(key)).toList();
    return grouped(points, p -> List.of(p.settings(others), p.firstSeed(), p.seeds()))
        .values()
        .stream()
        .filter(group -> values(key, group).size() > 1)
        .toList();
  }

  private static boolean areEqual(List<SweepPoint> group, FinishedSweep sweep) {
    List<List<Double>> results =
        group.stream()
            .map(point ->
                sweep.runs().get(point).stream().flatMap(row -> row.measured().stream()).toList())
            .distinct()
            .toList();
    return results.size() == 1 && results.get(0).stream().anyMatch(Double::isFinite);
  }

  private static String sentence(SweepKey key, List<SweepPoint> points) {
    String values =
        values(key, points).stream()
            .map(value -> value.isEmpty() ? "(default)" : value)
            .collect(Collectors.joining(", "));
    return "%s had no effect on the measured metrics: the values %s gave identical results for every seed."
        .formatted(key.key(), values);
  }

  private static String inArm(String arm) {
    return "In the arm '" + arm + "', ";
  }

  private static List<String> about(SweepKey key, List<IdleKey> warnings) {
    return warnings.stream()
        .filter(idle -> idle.key().equals(key.key()))
        .map(IdleKey::warning)
        .toList();
  }

  private static List<String> values(SweepKey key, List<SweepPoint> points) {
    return points.stream().map(point -> point.setting(key)).distinct().toList();
  }

  private static <K> Map<K, List<SweepPoint>> grouped(
      List<SweepPoint> points, Function<SweepPoint, K> key) {
    return points.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }
}
