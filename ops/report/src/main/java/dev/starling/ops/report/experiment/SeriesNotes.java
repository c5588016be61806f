package dev.starling.ops.report.experiment;

import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.sweep.DerivedRates;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The remarks that a legend adds to the name of a series, because a plot is read without its
 * report.
 *
 * @param ignored for each point, the swept keys that have no effect on it
 */
record SeriesNotes(DerivedRates rates, Map<SweepPoint, List<SweepKey>> ignored) {
  /** Returns the name with the learning rate, if the rates differ. */
  String withRate(String name, List<SweepPoint> series) {
    return name + rates.of(series).map(rate -> " (lr " + rate + ")").orElse("");
  }

  /** Returns {@link #withRate}, and each swept key that the whole series ignores. */
  String legend(String name, List<SweepPoint> series) {
    return withRate(name, series)
        + ignoredBy(series).stream()
            .map(key -> ", ignores " + key.key())
            .collect(Collectors.joining());
  }

  private List<SweepKey> ignoredBy(List<SweepPoint> series) {
    return ignored.get(series.get(0)).stream()
        .filter(key -> series.stream().allMatch(point -> ignored.get(point).contains(key)))
        .toList();
  }
}
