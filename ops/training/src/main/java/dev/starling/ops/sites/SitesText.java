package dev.starling.ops.sites;

import dev.starling.algorithm.Setting;
import dev.starling.data.Target;
import dev.starling.federation.PrivacySpent;
import dev.starling.federation.SiteReport;
import dev.starling.federation.TestScore;
import dev.starling.ops.terminal.AlignedTable;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** Formats the results of a run among sites for a terminal. Stateless. */
final class SitesText {
  private static final String ABSENT = "-";

  private SitesText() {}

  /** Returns another party's text without control characters. */
  static String plain(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }

  /** Returns each site's scores on its own test rows, and the scores over all those rows. */
  static String table(List<SiteReport> reports, Target target) {
    AlignedTable table = new AlignedTable(Set.of(0));
    List<String> header = new ArrayList<>(List.of("site", "train rows", "test rows"));
    figures(target).forEach(figure -> header.addAll(List.of(figure.name, "alone")));
    table.add(header);
    reports.forEach(
        each ->
            table.add(row(each.site(), each.trainRows(), each.together(), each.alone(), target)));
    TestScore together = TestScore.pooled(reports.stream().map(SiteReport::together).toList());
    TestScore alone = TestScore.pooled(reports.stream().map(SiteReport::alone).toList());
    boolean areRowsKnown = reports.stream().allMatch(each -> each.trainRows() > 0);
    int rows = areRowsKnown ? reports.stream().mapToInt(SiteReport::trainRows).sum() : 0;
    table.add(row("all", rows, together, alone, target));
    StringBuilder text = new StringBuilder(table.text());
    text.append("alone: the local-only baseline, trained on the site's own rows\n");
    for (SiteReport each : reports) {
      if (!each.note().isEmpty()) {
        text.append(plain(each.site() + ": " + each.note())).append('\n');
      }
    }
    reports.stream()
        .filter(each -> each.privacy().isPrivate())
        .forEach(each -> text.append(spent(each)));
    int aucRows = together.histogram().rows();
    if (aucRows > 0 && aucRows < together.rows()) {
      text.append(
          "all: the AUC covers %d of the %d test rows\n".formatted(aucRows, together.rows()));
    }
    return text.toString();
  }

  /** Returns the line that announces a run with DP-SGD. */
  static String privacy(RunDescription run) {
    return "DP-SGD: each site spends ε = %s, δ = %s on %d steps"
        .formatted(
            Setting.format(run.privacy().epsilon()),
            Setting.format(run.privacy().delta()),
            run.stepsPerLearner());
  }

  private static String spent(SiteReport report) {
    PrivacySpent spent = report.privacy();
    return String.format(
        Locale.ROOT,
        "%s: runs with DP-SGD have spent ε = %.3f%s at δ = %s%s\n",
        plain(report.site()),
        spent.epsilon(),
        spent.budget() > 0 ? " of " + Setting.format(spent.budget()) : "",
        Setting.format(spent.delta()),
        spent.isRowCountNoisy() ? "; its number of train rows has noise" : "");
  }

  private static List<String> row(
      String site, int trainRows, TestScore together, TestScore alone, Target target) {
    List<String> row = new ArrayList<>(List.of(site, count(trainRows), count(together.rows())));
    figures(target).forEach(figure -> row.addAll(List.of(figure.of(together), figure.of(alone))));
    return row;
  }

  private static String count(int rows) {
    return rows == 0 ? ABSENT : Integer.toString(rows);
  }

  private static List<Figure> figures(Target target) {
    if (target.isNumber()) {
      return List.of(new Figure("RMSE", "%.4g", TestScore::rmse));
    }
    Figure accuracy = new Figure("accuracy", "%.3f", TestScore::accuracy);
    return target.classes().size() == 2
        ? List.of(accuracy, new Figure("AUC", "%.3f", TestScore::rocAuc))
        : List.of(accuracy, new Figure("loss", "%.3f", TestScore::loss));
  }

  private record Figure(String name, String format, ToDoubleFunction<TestScore> value) {
    String of(TestScore score) {
      double number = value.applyAsDouble(score);
      return Double.isFinite(number) ? String.format(Locale.ROOT, format, number) : ABSENT;
    }
  }
}
