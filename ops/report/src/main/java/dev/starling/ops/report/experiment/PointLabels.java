package dev.starling.ops.report.experiment;

import dev.starling.keys.Keys;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Names the points of a sweep in the legend of a plot. Stateless. */
final class PointLabels {
  private PointLabels() {}

  /**
   * Labels each point with its arm, and with the settings that differ between points of that arm at
   * one position.
   *
   * @param along returns the key along which the points of an arm form a curve, and which needs no
   *     label
   */
  static Map<SweepPoint, String> of(
      Experiment experiment, Function<List<SweepPoint>, Optional<SweepKey>> along) {
    Map<String, List<SweepPoint>> arms =
        experiment.points().stream().collect(Collectors.groupingBy(SweepPoint::arm));
    Map<SweepPoint, String> labels = new HashMap<>();
    arms.forEach((arm, points) -> {
      Optional<SweepKey> position = along.apply(points);
      Collection<List<SweepPoint>> places =
          points.stream()
              .collect(Collectors.groupingBy(point -> position.map(point::setting)))
              .values();
      List<SweepKey> varied =
          experiment.keys().stream()
              .filter(key -> places.stream().anyMatch(place -> differs(key, place)))
              .toList();
      for (SweepPoint point : points) {
        List<String> words = new ArrayList<>();
        if (arms.size() > 1 || varied.isEmpty()) {
          words.add(arm);
        }
        varied.forEach(key -> words.add(shortName(key) + " = " + point.setting(key)));
        labels.put(point, String.join(", ", words));
      }
    });
    return labels;
  }

  /**
   * Returns the key that makes an arm a curve against a measured metric: {@code across} if the arm
   * sweeps it, else the arm's last swept number, else its last swept key. Algorithms stay apart.
   */
  static Optional<SweepKey> sweptBy(Experiment experiment, List<SweepPoint> arm) {
    List<SweepKey> swept =
        experiment.keys().stream()
            .filter(key -> differs(key, arm) && !key.key().equals(Keys.ALGORITHM.name()))
            .toList();
    if (swept.contains(experiment.across())) {
      return Optional.of(experiment.across());
    }
    List<SweepKey> numbers =
        swept.stream()
            .filter(key ->
                !key.isTechnical()
                    && arm.stream().allMatch(point -> Double.isFinite(point.number(key))))
            .toList();
    return (numbers.isEmpty() ? swept : numbers).stream().reduce((earlier, later) -> later);
  }

  private static boolean differs(SweepKey key, List<SweepPoint> points) {
    return points.stream().map(point -> point.setting(key)).distinct().count() > 1;
  }

  /** Drops the section of a key, unless the rest is only "name". */
  private static String shortName(SweepKey key) {
    return key.key().endsWith(".name")
        ? key.key().substring(0, key.key().indexOf('.'))
        : key.key().substring(key.key().indexOf('.') + 1);
  }
}
