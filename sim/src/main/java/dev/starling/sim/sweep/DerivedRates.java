package dev.starling.sim.sweep;

import dev.starling.algorithm.Setting;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.Trial.LearningRate;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The learning rates of a sweep in which Starling has derived some, and not all are equal. The
 * points then differ in more than the experiment's file shows. Immutable.
 */
public final class DerivedRates {
  private final Map<SweepPoint, LearningRate> rates = new HashMap<>();

  public DerivedRates(Experiment experiment) {
    experiment
        .points()
        .forEach(point -> point.trial().learningRate().ifPresent(rate -> rates.put(point, rate)));
    boolean someAreTuned =
        experiment.points().stream().anyMatch(point -> !rates.containsKey(point));
    boolean differ =
        someAreTuned || rates.values().stream().map(LearningRate::value).distinct().count() > 1;
    if (!differ
        || experiment.points().stream().anyMatch(SweepPoint::hasUnknownRate)
        || rates.values().stream().noneMatch(LearningRate::isDerived)) {
      rates.clear();
    }
  }

  /** Returns whether the results must show the rates. */
  public boolean differ() {
    return !rates.isEmpty();
  }

  /**
   * Returns the rate of some points, as in "0.3", "0.3 to 0.6" or "tuned"; empty unless the rates
   * {@link #differ}.
   */
  public Optional<String> of(Collection<SweepPoint> points) {
    if (!differ()) {
      return Optional.empty();
    }
    DoubleSummaryStatistics range =
        points.stream()
            .map(rates::get)
            .filter(Objects::nonNull)
            .mapToDouble(LearningRate::value)
            .summaryStatistics();
    if (range.getCount() == 0) {
      return Optional.of("tuned");
    }
    return Optional.of(
        Setting.format(range.getMin())
            + (range.getMax() > range.getMin() ? " to " + Setting.format(range.getMax()) : ""));
  }
}
