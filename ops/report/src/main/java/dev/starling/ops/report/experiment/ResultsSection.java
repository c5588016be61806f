package dev.starling.ops.report.experiment;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.DerivedRates;
import dev.starling.sim.sweep.Ranking;
import dev.starling.sim.sweep.SweepResult;
import dev.starling.sim.sweep.SweepTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Formats an experiment's results as a Markdown section: one table row per point, with each metric
 * as <em>measured / theory</em>. Stateless.
 */
final class ResultsSection {
  private static final String ABSENT = "–";
  private static final int DIGITS = 4;
  private static final int DECIMALS_MAX = 6;

  private ResultsSection() {}

  /**
   * Renders the section.
   *
   * @param command the command that reproduces the experiment
   */
  static String of(
      Experiment experiment,
      List<SweepResult> results,
      DerivedRates rates,
      List<String> warnings,
      String command) {
    StringBuilder text = new StringBuilder("## ").append(experiment.name()).append("\n\n");
    text.append("```\n").append(command).append("\n```\n\n");
    text.append("Claim under test: ").append(escaped(experiment.claim())).append("\n\n");
    if (!experiment.remark().isEmpty()) {
      text.append(escaped(experiment.remark())).append("\n\n");
    }
    warnings.forEach(each -> text.append("Warning: ").append(escaped(each)).append("\n\n"));
    List<List<String>> best = best(experiment, results);
    if (!best.isEmpty()) {
      text.append("Best arms by metric. Arms within two standard errors are tied, and")
          .append(" the simplest is listed first:\n\n");
      line(text, List.of("condition", "metric", "best"));
      line(text, List.of("---", "---", "---"));
      best.forEach(cells -> line(text, cells));
      text.append('\n');
    }
    List<SweepKey> settings = SweepTable.settings(experiment, results);
    List<List<String>> table = new ArrayList<>(List.of(header(experiment, settings, rates)));
    byPoint(results).forEach((point, ofPoint) -> table.add(row(point, settings, rates, ofPoint)));
    SweepTable.removeEmptyColumns(table);
    table.add(1, table.getFirst().stream().map(cell -> "---").toList());
    table.forEach(cells -> line(text, cells));
    if (!experiment.refused().isEmpty()) {
      text.append("\nSkipped configurations:\n\n");
      experiment.refused().forEach(each -> text.append("- ").append(escaped(each)).append('\n'));
    }
    return text.toString();
  }

  /** Returns rows of condition, metric and best arms; empty if the arms are not ranked. */
  static List<List<String>> best(Experiment experiment, List<SweepResult> results) {
    List<String> conditions =
        experiment.ranking().stream()
            .flatMap(key -> results.stream().map(result -> result.point().setting(key)))
            .distinct()
            .toList();
    return experiment.figures().stream()
        .filter(SweptFigure::isRanked)
        .flatMap(figure -> Ranking.of(experiment, figure, results).stream())
        .sorted(Comparator.comparingInt(each -> conditions.indexOf(each.condition())))
        .map(each -> List.of(each.title(), each.figure().key(), each.winners()))
        .toList();
  }

  static Map<SweepPoint, List<SweepResult>> byPoint(List<SweepResult> results) {
    Map<SweepPoint, List<SweepResult>> points = new LinkedHashMap<>();
    results.forEach(
        result -> points.computeIfAbsent(result.point(), point -> new ArrayList<>()).add(result));
    return points;
  }

  private static List<String> header(
      Experiment experiment, List<SweepKey> settings, DerivedRates rates) {
    List<String> cells = new ArrayList<>(List.of("arm"));
    settings.forEach(key -> cells.add(key.key()));
    experiment
        .figures()
        .forEach(figure ->
            cells.add(figure.key() + (figure.unit().isEmpty() ? "" : " (" + figure.unit() + ")")));
    cells.add("runs");
    if (rates.differ()) {
      cells.add("learning rate");
    }
    return cells;
  }

  private static List<String> row(
      SweepPoint point, List<SweepKey> settings, DerivedRates rates, List<SweepResult> results) {
    List<String> cells = new ArrayList<>(List.of(point.arm()));
    settings.forEach(key -> cells.add(SweepTable.setting(point, key)));
    results.forEach(result ->
        cells.add(
            cell(result)
                + (result.reference().isEmpty() ? "" : "; reference: " + result.reference())));
    cells.add(Integer.toString(point.seeds()));
    rates.of(List.of(point)).ifPresent(cells::add);
    return cells;
  }

  /** Formats a result, with a mark for any verdict other than agreement with theory. */
  private static String cell(SweepResult result) {
    String measured = number(result.measured().mean());
    String theory = number(result.theory());
    if (result.lacksValue()) {
      String cause =
          result.hasMissedRates() ? "missed rates" : result.runsText() + " runs with a value";
      return "%s (%s)%s".formatted(ABSENT, cause, result.hasPrediction() ? " / " + theory : "");
    }
    return switch (result.verdict()) {
      case NO_THEORY ->
          result.isClipped()
              ? measured + " (" + number(result.low()) + " … " + number(result.high()) + ")"
              : measured + " ± " + number(result.halfWidth());
      case ESTIMATE -> measured + " / ≈ " + theory;
      case TOO_COARSE -> measured + " / " + theory + " (too coarse)";
      case NOT_MET -> measured + " / " + theory + " (not met)";
      default -> measured + " / " + theory;
    };
  }

  /** Formats a number with four significant digits, but at most six decimals. */
  private static String number(double value) {
    if (Double.isNaN(value)) {
      return ABSENT;
    }
    int before = value == 0 ? 1 : 1 + (int) Math.floor(StrictMath.log10(Math.abs(value)));
    int decimals = Math.max(0, Math.min(DECIMALS_MAX, DIGITS - before));
    return String.format(Locale.ROOT, "%,." + decimals + "f", value);
  }

  private static void line(StringBuilder text, List<String> cells) {
    text.append('|');
    cells.forEach(cell -> text.append(' ').append(escaped(cell)).append(" |"));
    text.append('\n');
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace("|", "\\|")
        .replace("*", "\\*")
        .replace("_", "\\_");
  }
}
