package dev.starling.ops.report.experiment;

import dev.starling.ops.report.IntervalTable;
import dev.starling.ops.report.IntervalTable.Cell;
import dev.starling.ops.report.IntervalTable.Row;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.Ranking;
import dev.starling.sim.sweep.SweepResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws a {@link Ranking} as a forest plot: one row per arm with its mean and 95 % confidence
 * interval, best first. A column on the right gives the experiment's second ranked metric. Arms
 * tied with the best are highlighted, for each metric separately. Stateless.
 */
final class RankingPicture {
  private RankingPicture() {}

  /** Returns one plot per condition, with one panel per task. */
  static List<Plot> plots(Experiment experiment, List<SweepResult> results, SeriesNotes notes) {
    List<Ranking> first = Ranking.of(experiment, experiment.figures().get(0), results);
    Optional<List<Ranking>> second =
        experiment.figures().stream()
            .skip(1)
            .filter(SweptFigure::isRanked)
            .findFirst()
            .map(figure -> Ranking.of(experiment, figure, results));
    Map<String, List<Plot>> panels = new LinkedHashMap<>();
    for (int i = 0; i < first.size(); i++) {
      Ranking other = second.isPresent() ? second.get().get(i) : null;
      panels
          .computeIfAbsent(first.get(i).condition(), condition -> new ArrayList<>())
          .add(panel(first.get(i), other, notes));
    }
    String metric = experiment.figures().get(0).title();
    List<Plot> plots = new ArrayList<>();
    panels.forEach((condition, tasks) ->
        plots.add(
            Plot.stacked(experiment.name() + "-" + condition, condition + ": " + metric, tasks)));
    return plots;
  }

  /**
   * @param second the ranking by the second metric; null if the experiment ranks only one
   */
  private static Plot panel(Ranking ranking, Ranking second, SeriesNotes notes) {
    Comparator<SweepResult> byMean = Comparator.comparingDouble(each -> each.measured().mean());
    List<Row> rows =
        arms(ranking)
            .sorted(ranking.figure().isBetterLarge() ? byMean.reversed() : byMean)
            .map(result ->
                new Row(
                    notes.withRate(result.point().arm(), List.of(result.point())),
                    SweepChart.low(result),
                    result.measured().mean(),
                    SweepChart.high(result),
                    Stream.of(ranking, second)
                        .filter(Objects::nonNull)
                        .map(each -> mean(each, result.point()))
                        .toList()))
            .toList();
    String title = ranking.title() + ": " + ranking.figure().title();
    return new IntervalTable(title, second == null ? "" : second.figure().title(), false, rows)
        .plot();
  }

  /** Returns the mean of an arm, or a dash if a run has no value. */
  private static Cell mean(Ranking ranking, SweepPoint arm) {
    return arms(ranking)
        .filter(result -> result.point().equals(arm))
        .findFirst()
        .map(result ->
            new Cell(
                String.format(Locale.ROOT, "%,.1f", result.measured().mean()),
                ranking.groups().get(0).contains(result)))
        .orElse(new Cell("–", false));
  }

  private static Stream<SweepResult> arms(Ranking ranking) {
    return ranking.groups().stream().flatMap(List::stream);
  }
}
