package dev.starling.sim.sweep;

import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.staleness.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Which arms do best under one condition. Those within two standard errors of the best are as good
 * as it, and stand in the order of the file, where simpler ones come first. Immutable.
 *
 * @param condition the setting of the ranked key
 * @param figure by which they are ranked
 * @param groups the best first; of an arm without a number in every run there is none
 */
public record Ranking(String condition, SweptFigure figure, List<List<SweepResult>> groups) {
  private static final double STANDARD_ERRORS = 2;

  public Ranking {
    groups = List.copyOf(groups);
  }

  /** One for each setting of {@code key}. */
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
    // With one run there is no error, and only what is equal is as good.
    double tolerance = Double.isNaN(error) ? 0 : STANDARD_ERRORS * error;
    return Math.abs(one.mean() - best.mean()) <= tolerance;
  }

  /** Who is best, in words. */
  public String winners() {
    return groups.isEmpty()
        ? "–"
        : String.join(", ", groups.get(0).stream().map(each -> each.point().arm()).toList());
  }
}
