package dev.starling.ops.report.experiment;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Names the points of a sweep in the legend of a plot. Stateless. */
final class PointLabels {
  private PointLabels() {}

  /**
   * Labels each point with its arm, and with the settings that differ between points of that arm at
   * one position.
   *
   * @param position the place of a point in the plot, which needs no label
   */
  static Map<SweepPoint, String> of(Experiment experiment, Function<SweepPoint, String> position) {
    Map<String, List<SweepPoint>> arms =
        experiment.points().stream().collect(Collectors.groupingBy(SweepPoint::arm));
    Map<SweepPoint, String> labels = new HashMap<>();
    arms.forEach(
        (arm, points) -> {
          Collection<List<SweepPoint>> places =
              points.stream().collect(Collectors.groupingBy(position)).values();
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
