package dev.starling.sim.sweep;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.staleness.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Ranking of a sweep's arms under one condition, on one task. Arms within two standard errors of
 * the best are tied with it, and keep the order of the experiment file, which lists simpler arms
 * first. Immutable.
 *
 * @param condition the value of the ranking key
 * @param task the value of the {@code across} key, such as the model; empty if it has only one
 * @param figure the metric by which the arms are ranked
 * @param groups groups of tied arms, best first; an arm whose metric is NaN in any run is omitted
 */
public record Ranking(
    String condition, String task, SweptFigure figure, List<List<SweepResult>> groups) {
  private static final double STANDARD_ERRORS = 2;

  public Ranking {
    groups = List.copyOf(groups);
  }

  /**
   * Returns one ranking for each condition and task, grouped by condition; none if the experiment
   * does not rank its arms.
   */
  public static List<Ranking> of(
      Experiment experiment, SweptFigure figure, List<SweepResult> results) {
    if (experiment.ranking().isEmpty()) {
      return List.of();
    }
    SweepKey key = experiment.ranking().get();
    SweepKey across = experiment.across();
    boolean hasTasks =
        !across.equals(key)
            && results.stream().map(result -> result.point().setting(across)).distinct().count()
                > 1;
    Map<String, Map<String, List<SweepResult>>> cells = new LinkedHashMap<>();
    for (SweepResult result : results) {
      if (result.figure().equals(figure)) {
        cells
            .computeIfAbsent(result.point().setting(key), condition -> new LinkedHashMap<>())
            .computeIfAbsent(
                hasTasks ? result.point().setting(across) : "", task -> new ArrayList<>())
            .add(result);
      }
    }
    List<Ranking> rankings = new ArrayList<>();
    cells.forEach((condition, tasks) ->
        tasks.forEach((task, arms) -> rankings.add(of(condition, task, figure, arms))));
    return List.copyOf(rankings);
  }

  private static Ranking of(
      String condition, String task, SweptFigure figure, List<SweepResult> arms) {
    List<SweepResult> left = new ArrayList<>(arms);
    left.removeIf(result -> Double.isNaN(result.measured().mean()));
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
    return new Ranking(condition, task, figure, groups);
  }

  private static boolean isAsGood(Estimate one, Estimate best) {
    double error = Math.hypot(one.standardError(), best.standardError());
    // A single run has no standard error, so only equal means tie.
    double tolerance = Double.isNaN(error) ? 0 : STANDARD_ERRORS * error;
    return Math.abs(one.mean() - best.mean()) <= tolerance;
  }

  /** Returns the condition, followed by the task if there are several. */
  public String title() {
    return task.isEmpty() ? condition : condition + ", " + task;
  }

  /** Returns the labels of the best arms, comma-separated; a dash if no arm is ranked. */
  public String winners() {
    return groups.isEmpty()
        ? "–"
        : String.join(", ", groups.get(0).stream().map(each -> each.point().arm()).toList());
  }
}
