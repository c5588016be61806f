package dev.starling.ops.report.experiment;

import dev.starling.keys.Keys;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.SweepResult;
import dev.starling.sim.sweep.SweepTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.commons.lang3.StringUtils;

/**
 * Formats an experiment's results as a {@code tabular} for the package booktabs: a row per point,
 * and each metric as its mean and the half width of its 95 % interval. Stateless.
 */
final class LatexTable {
  private static final int MAX_DECIMALS = 6;
  private static final Map<Character, String> COMMANDS =
      Map.of(
          '\\',
          "\\textbackslash{}",
          '~',
          "\\textasciitilde{}",
          '^',
          "\\textasciicircum{}",
          '<',
          "\\textless{}",
          '>',
          "\\textgreater{}",
          '|',
          "\\textbar{}",
          '[',
          "{[}",
          '*',
          "{*}");

  private LatexTable() {}

  static String of(Experiment experiment, List<SweepResult> results) {
    List<SweepKey> settings =
        SweepTable.settings(experiment, results).stream()
            .filter(key ->
                results.stream().map(result -> result.point().setting(key)).distinct().count() > 1)
            .filter(key ->
                !key.key().equals(Keys.ALGORITHM.name())
                    || results.stream().map(result -> result.point().arm()).distinct().count() == 1)
            .toList();
    List<String> header = new ArrayList<>(List.of(""));
    settings.forEach(key -> header.add(escaped(key.title())));
    for (SweptFigure figure : experiment.figures()) {
      String name = StringUtils.capitalize(figure.key().replace('-', ' '));
      header.add(escaped(name + (figure.unit().isEmpty() ? "" : " (" + figure.unit() + ")")));
    }
    List<List<String>> table = new ArrayList<>(List.of(header));
    ResultsSection.byPoint(results)
        .forEach((point, ofPoint) -> {
          List<String> row = new ArrayList<>(List.of(escaped(point.arm())));
          settings.forEach(key -> row.add(escaped(SweepTable.setting(point, key))));
          ofPoint.forEach(result -> row.add(cell(result, decimals(result.figure(), results))));
          table.add(row);
        });
    SweepTable.removeEmptyColumns(table);
    List<String> lines = table.stream().map(row -> String.join(" & ", row) + " \\\\\n").toList();
    return "% Means over the seeds, with their 95 % intervals. Needs \\usepackage{booktabs}.\n"
        + "\\begin{tabular}{l"
        + "r".repeat(Math.max(0, header.size() - 1))
        + "}\n\\toprule\n"
        + lines.getFirst()
        + "\\midrule\n"
        + String.join("", lines.subList(1, lines.size()))
        + "\\bottomrule\n\\end{tabular}\n";
  }

  /**
   * Gives a column's smallest value other than 0 three significant digits, and a percentage one
   * decimal.
   */
  private static int decimals(SweptFigure figure, List<SweepResult> results) {
    double smallest =
        results.stream()
            .filter(result -> result.figure().equals(figure))
            .mapToDouble(result -> Math.abs(result.measured().mean()))
            .filter(size -> size > 0)
            .min()
            .orElse(1);
    return figure.unit().equals("%")
        ? 1
        : Math.clamp(2 - (long) Math.floor(StrictMath.log10(smallest)), 0, MAX_DECIMALS);
  }

  private static String cell(SweepResult result, int decimals) {
    String number = "%." + decimals + "f";
    double mean = result.measured().mean();
    return !Double.isFinite(mean)
        ? ""
        : String.format(
            Locale.ROOT,
            Double.isNaN(result.halfWidth())
                ? "$" + number + "$"
                : "$" + number + " \\pm " + number + "$",
            mean,
            result.halfWidth());
  }

  private static String escaped(String text) {
    StringBuilder result = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      result.append(
          "#$%&_{}".indexOf(each) >= 0
              ? "\\" + each
              : COMMANDS.getOrDefault(each, Character.toString(each)));
    }
    return result.toString();
  }
}
