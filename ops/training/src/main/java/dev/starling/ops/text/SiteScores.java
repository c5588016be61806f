package dev.starling.ops.text;

import static dev.starling.summary.NumberFormats.ABSENT;

import dev.starling.algorithm.Setting;
import dev.starling.data.Target;
import dev.starling.federation.Benefit;
import dev.starling.federation.PrivacySpent;
import dev.starling.federation.SiteReport;
import dev.starling.federation.TestScore;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tabulates the scores that sites have released, and words their remarks, for the terminal and the
 * submitter's page. A dash stands for a value that was not released. Immutable.
 */
public final class SiteScores {
  /**
   * The scores of a site, or of all sites.
   *
   * @param trainRows 0 if unknown
   */
  public record Row(String site, int trainRows, TestScore together, TestScore alone) {
    public static Row of(SiteReport report) {
      return new Row(report.site(), report.trainRows(), report.together(), report.alone());
    }

    /** Pools the sites' scores over all their test rows. */
    public static Row ofAll(List<SiteReport> reports) {
      boolean areRowsKnown = reports.stream().allMatch(each -> each.trainRows() > 0);
      return new Row(
          "all",
          areRowsKnown ? reports.stream().mapToInt(SiteReport::trainRows).sum() : 0,
          TestScore.pooled(reports.stream().map(SiteReport::together).toList()),
          TestScore.pooled(reports.stream().map(SiteReport::alone).toList()));
    }
  }

  private record Metric(String name, String format, ToDoubleFunction<TestScore> value) {
    String of(TestScore score) {
      double number = value.applyAsDouble(score);
      return Double.isFinite(number) ? String.format(Locale.ROOT, format, number) : ABSENT;
    }
  }

  private static final Metric RMSE = new Metric("RMSE", "%.4g", TestScore::rmse);
  private static final Metric ACCURACY = new Metric("accuracy", "%.3f", TestScore::accuracy);
  private static final Metric AUC = new Metric("AUC", "%.3f", TestScore::rocAuc);
  private static final Metric LOSS = new Metric("loss", "%.3f", TestScore::loss);

  private final List<Metric> metrics;

  private SiteScores(List<Metric> metrics) {
    this.metrics = metrics;
  }

  /** Shows the main metrics of the task, which fit a terminal. */
  private static SiteScores brief(Target target) {
    return new SiteScores(
        target.isNumber()
            ? List.of(RMSE)
            : List.of(ACCURACY, target.classes().size() == 2 ? AUC : LOSS));
  }

  /** Shows the main metrics of the task, and the loss. */
  public static SiteScores whole(Target target) {
    return new SiteScores(
        Stream.concat(brief(target).metrics.stream(), Stream.of(LOSS)).distinct().toList());
  }

  /** Returns the scores of a run as newline-terminated lines. */
  public static String ofRun(List<SiteReport> reports, Target target) {
    SiteScores scores = brief(target);
    return scores.text(scores.besideBaselines(rows(reports)), reports);
  }

  /** Returns the scores of a saved model, which has no training rows and no baseline at a site. */
  public static String ofEvaluation(List<SiteReport> reports, Target target) {
    SiteScores scores = brief(target);
    FactTable<Row> table = new FactTable<>(rows(reports)).words("site", Row::site);
    table.figures("test rows", row -> known(row.together().rows()));
    scores.metrics.forEach(
        metric -> table.figures(metric.name(), row -> metric.of(row.together())));
    return scores.text(table, reports);
  }

  private static List<Row> rows(List<SiteReport> reports) {
    return Stream.concat(reports.stream().map(Row::of), Stream.of(Row.ofAll(reports))).toList();
  }

  private String text(FactTable<Row> table, List<SiteReport> reports) {
    reports.forEach(report -> remarks(report).forEach(table::note));
    TestScore all = Row.ofAll(reports).together();
    int aucRows = all.histogram().rows();
    if (aucRows > 0 && aucRows < all.rows()) {
      table.note("all: the AUC covers " + aucRows + " of the " + all.rows() + " test rows");
    } else if (aucRows == 0 && reports.stream().anyMatch(each -> each.together().rocAuc() >= 0)) {
      table.note("all: no AUC, because a class has too few test rows at the sites");
    }
    return table.text();
  }

  /** Returns a table in which each score is followed by that of the local-only baseline. */
  public FactTable<Row> besideBaselines(List<Row> rows) {
    FactTable<Row> table =
        new FactTable<>(rows)
            .words("site", Row::site)
            .figures("train rows", row -> known(row.trainRows()))
            .figures("test rows", row -> known(row.together().rows()));
    for (Metric metric : metrics) {
      table.figures(metric.name(), row -> metric.of(row.together()));
      table.figures("alone", row -> metric.of(row.alone()));
    }
    return table.note("alone: the local-only baseline, trained on the site's own rows");
  }

  private static String known(int rows) {
    return rows == 0 ? null : Integer.toString(rows);
  }

  /** Returns a site's note, verdicts and privacy spent, as lines that begin with its name. */
  public List<String> remarks(SiteReport report) {
    List<String> remarks = new ArrayList<>();
    if (!report.note().isEmpty()) {
      remarks.add(report.note());
    }
    for (Benefit benefit : report.benefit()) {
      if (benefit.start().rows() > 0) {
        remarks.add(
            metrics.stream()
                .map(metric -> metric.name() + " " + metric.of(benefit.start()))
                .collect(Collectors.joining(", ", "the start model has ", "")));
      }
      if (benefit.verdict().isPresent()) {
        remarks.add(benefit.verdict().text("the shared model"));
      }
      if (benefit.personalVerdict().isPresent()) {
        remarks.add(benefit.personalVerdict().text("its personal, " + benefit.choice() + " model"));
      }
    }
    if (report.privacy().isPrivate()) {
      remarks.add(spent(report.privacy()));
    }
    return remarks.stream().map(remark -> report.site() + ": " + remark).toList();
  }

  private static String spent(PrivacySpent spent) {
    return "runs with DP-SGD have spent ε = %s%s at δ = %s%s"
        .formatted(
            NumberFormats.fixed(spent.epsilon(), 3),
            spent.budget() > 0 ? " of " + Setting.format(spent.budget()) : "",
            Setting.format(spent.delta()),
            spent.isRowCountNoisy() ? "; its number of train rows has noise" : "");
  }
}
