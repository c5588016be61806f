package dev.starling.sim.sweep;

import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.staleness.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Ranking of a sweep's arms under one condition. Arms within two standard errors of the best are
 * tied with it, and keep the order of the experiment file, which lists simpler arms first.
 * Immutable.
 *
 * @param condition the value of the ranking key
 * @param figure the metric by which the arms are ranked
 * @param groups groups of tied arms, best first; an arm whose metric is NaN in any run is omitted
 */
public record Ranking(String condition, SweptFigure figure, List<List<SweepResult>> groups) {
  private static final double STANDARD_ERRORS = 2;

  public Ranking {
    groups = List.copyOf(groups);
  }

  /** Returns one ranking for each value of {@code key}. */
  public static List<Ranking> of(SweepKey key, SweptFigure figure, List<SweepResult> results) {
    return results.stream()
        .map(result -> result.point().setting(key))
        .distinct()
        .map(condition -> of(condition, key, figure, results))
        .toList();
  }

  private static Ranking of(
      String condition, SweepKey key, SweptFigure figure, List<SweepResult> results) {
    List<SweepResult> left =
        new ArrayList<>(
            results.stream()
                .filter(result -> result.figure() == figure)
                .filter(result -> result.point().setting(key).equals(condition))
                .filter(result -> !Double.isNaN(result.measured().mean()))
                .toList());
    Comparator<SweepResult> byMean = Comparator.comparingDouble(each -> each.measured().mean());
    List<List<SweepResult>> groups = new ArrayList<>();
    while (!left.isEmpty()) {
      SweepResult best =
          left.stream().max(figure.isBetterLarge() ? byMean : byMean.reversed()).get();
      List<SweepResult> group =
          left.stream().filter(each -> isAsGood(each.measured(), best.measured())).toList();
      groups.add(group);
      left.removeAll(group);
    }
    return new Ranking(condition, figure, groups);
  }

  private static boolean isAsGood(Estimate one, Estimate best) {
    double error = Math.hypot(one.standardError(), best.standardError());
    // A single run has no standard error, so only equal means tie.
    double tolerance = Double.isNaN(error) ? 0 : STANDARD_ERRORS * error;
    return Math.abs(one.mean() - best.mean()) <= tolerance;
  }

  /** Returns the labels of the best arms, comma-separated; a dash if no arm is ranked. */
  public String winners() {
    return groups.isEmpty()
        ? "–"
        : String.join(", ", groups.get(0).stream().map(each -> each.point().arm()).toList());
  }
}
