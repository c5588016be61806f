package dev.starling.ops.report;

import dev.starling.algorithm.Setting;
import dev.starling.data.Target;
import dev.starling.federation.Benefit;
import dev.starling.federation.ScoreHistogram;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.federation.TestScore;
import dev.starling.ops.report.CurveChart.Pen;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.results.ReleasedResults;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The submitter's {@code report.html}, which has only what the sites released. Not thread-safe. */
final class SubmitterPage {
  private final ReleasedResults results;
  private final Target target;
  private final List<SiteReport> reports;
  private final TestScore together;
  private final boolean hasModel;
  private final Markup page = new Markup();

  SubmitterPage(ReleasedResults results) {
    this.results = results;
    target = results.target();
    reports = results.sites().stream().flatMap(site -> site.report().stream()).toList();
    together = pooled(SiteReport::together);
    hasModel = !results.mixed().isEmpty();
  }

  private TestScore pooled(Function<SiteReport, TestScore> model) {
    return TestScore.pooled(reports.stream().map(model).toList());
  }

  String render() {
    Optional<ModelSections> model =
        hasModel && together.rows() > 0
            ? Optional.of(new ModelSections(model()))
            : Optional.empty();
    String title = "Starling run " + results.runId() + " among sites";
    PageHead.open(page, title);
    page.open("header", "class", hasModel ? "" : "failed").element("p", title, "class", "kicker");
    page.element(
        "h1", hasModel ? ModelSections.headline(target) : "The submitter has got no model");
    if (hasModel) {
      page.element(
          "p",
          model.map(ModelSections::lead).orElse("No site has released test scores."),
          "class",
          "lead");
    }
    page.element(
        "p",
        results.model() + (hasModel ? " · mean of " + String.join(", ", results.mixed()) : ""),
        "class",
        "facts");
    page.close("header").line();
    model.ifPresent(sections -> sections.write(page));
    sites();
    SitePageParts.curveSection(page, results.curve(), hasModel);
    if (model.isPresent() && Double.isFinite(together.rocAuc())) {
      ModelSections.open(page, "ROC curve").open("div", "class", "pair").figure(roc(), 560, 440);
      // The empty column keeps the plot at half the page's width.
      page.element("div", "").close("div").close("section").line();
    }
    SitePageParts.lines(page, "Warnings", results.warnings());
    SitePageParts.lines(
        page, "Unverified", results.unverified().stream().map(SitePageParts::sentence).toList());
    return SitePageParts.close(page);
  }

  private ModelReport model() {
    List<NamedScore> scores =
        new ArrayList<>(
            List.of(new NamedScore("shared model", SitePageParts.score(together, target))));
    List<String> notes = new ArrayList<>();
    if (reports.stream().allMatch(site -> site.alone().rows() == site.together().rows())) {
      TestScore alone = pooled(SiteReport::alone);
      scores.add(
          new NamedScore(
              "local-only baselines",
              new ModelScore(
                  alone.rows(), alone.loss(), alone.accuracy(), alone.rmse(), null, null)));
      notes.add("Each local-only baseline was trained and scored on the rows of its own site.");
    }
    int aucRows = together.histogram().rows();
    if (aucRows == together.rows() && Double.isFinite(together.rocAuc())) {
      scores.add(constant(together.histogram()));
      notes.add("The constant prediction is the class distribution of these rows.");
    }
    if (aucRows > 0) {
      notes.add(
          "The ROC AUC is approximated from the sites' histograms of scores%s."
              .formatted(
                  aucRows == together.rows()
                      ? ""
                      : ", which cover " + NumberFormats.count(aucRows) + " of these rows"));
    }
    return ModelReport.of(target, "the test rows of the sites that released scores", scores)
        .withNotes(List.of(String.join(" ", notes)));
  }

  private NamedScore constant(ScoreHistogram histogram) {
    double share = (double) IntStream.of(histogram.positives()).sum() / histogram.rows();
    double loss = -share * StrictMath.log(share) - (1 - share) * StrictMath.log(1 - share);
    TestScore score =
        new TestScore(
            histogram.rows(),
            loss,
            Math.max(share, 1 - share),
            0.5,
            Double.NaN,
            ScoreHistogram.NONE);
    return new NamedScore("constant prediction", SitePageParts.score(score, target));
  }

  private void sites() {
    List<Metric> metrics = metrics();
    List<String> titles = new ArrayList<>(List.of("site", "training rows", "test rows"));
    metrics.forEach(metric -> titles.addAll(List.of(metric.title(), "local-only")));
    ModelSections.open(page, "Sites").open("div", "class", "wide");
    page.openTable("classes", titles.toArray(String[]::new));
    for (SiteReportJson.Entry site : results.sites()) {
      TestScore shared = site.report().map(SiteReport::together).orElse(TestScore.NONE);
      TestScore alone = site.report().map(SiteReport::alone).orElse(TestScore.NONE);
      List<String> cells = new ArrayList<>();
      cells.add(count(site.report().map(SiteReport::trainRows).orElse(site.statedRows())));
      cells.add(count(shared.rows()));
      metrics.forEach(metric -> cells.addAll(List.of(metric.of(shared), metric.of(alone))));
      page.row(site.site(), cells.toArray(String[]::new));
    }
    page.closeTable().close("div");
    page.element(
        "p",
        "Each score of the final model is followed by that of the site's local-only baseline, on the same rows. A dash stands for a value that was not released.",
        "class",
        "caption");
    for (SiteReportJson.Entry site : results.sites()) {
      remarks(site).forEach(remark -> page.element("p", site.site() + ": " + remark).line());
    }
    if (hasModel
        && reports.stream()
            .flatMap(site -> site.benefit().stream())
            .noneMatch(benefit -> benefit.verdict().isPresent())) {
      page.element("p", "No site has released a verdict on whether it gained from the run.");
    }
    page.close("section").line();
  }

  private List<String> remarks(SiteReportJson.Entry site) {
    if (site.report().isEmpty()) {
      return List.of("sent no results: " + site.fault().text());
    }
    SiteReport report = site.report().get();
    List<String> remarks = new ArrayList<>();
    for (Benefit benefit : report.benefit()) {
      if (benefit.verdict().isPresent()) {
        remarks.add(benefit.verdict().text("the shared model"));
      }
      if (benefit.personalVerdict().isPresent()) {
        remarks.add(benefit.personalVerdict().text("its personal, " + benefit.choice() + " model"));
      }
      if (benefit.start().rows() > 0) {
        remarks.add(
            metrics().stream()
                .map(metric -> metric.title() + " " + metric.of(benefit.start()))
                .collect(Collectors.joining(", ", "the start model has ", "")));
      }
    }
    if (report.privacy().isPrivate()) {
      remarks.add(
          "runs with DP-SGD have spent ε = %s at δ = %s%s"
              .formatted(
                  NumberFormats.precise(report.privacy().epsilon()),
                  Setting.format(report.privacy().delta()),
                  report.privacy().isRowCountNoisy()
                      ? "; its number of training rows has noise"
                      : ""));
    }
    if (!report.note().isEmpty()) {
      remarks.add(report.note());
    }
    return remarks;
  }

  private static String count(int rows) {
    return rows == 0 ? NumberFormats.ABSENT : NumberFormats.count(rows);
  }

  private List<Metric> metrics() {
    if (target.isNumber()) {
      return List.of(
          new Metric("RMSE", TestScore::rmse, NumberFormats::precise),
          new Metric("loss", TestScore::loss, NumberFormats::precise));
    }
    return Stream.of(
            new Metric("log loss", TestScore::loss, NumberFormats::precise),
            new Metric("accuracy", TestScore::accuracy, NumberFormats::share),
            new Metric("ROC AUC", TestScore::rocAuc, auc -> NumberFormats.fixed(auc, 3)))
        .limit(target.classes().size() == 2 ? 3 : 2)
        .toList();
  }

  private record Metric(
      String title, Function<TestScore, Double> value, Function<Double, String> format) {
    String of(TestScore score) {
      double number = value.apply(score);
      return Double.isFinite(number) ? format.apply(number) : NumberFormats.ABSENT;
    }
  }

  private Plot roc() {
    ScoreHistogram histogram = together.histogram();
    return new PointChart("false positive rate", "true positive rate")
        .line(
            "shared model (AUC " + NumberFormats.fixed(histogram.rocAuc(), 3) + ")",
            sharesFromTheTop(histogram.negatives()),
            sharesFromTheTop(histogram.positives()),
            Palette.BLUE,
            Pen.BOLD)
        .diagonal("chance")
        .plot(
            "roc",
            "ROC curve of class %s, from the sites' histograms of the scores of %s rows."
                .formatted(target.classes().get(1), NumberFormats.count(histogram.rows())));
  }

  /** Returns the share of the rows that are in the highest 0, 1, 2, … bins. */
  private static double[] sharesFromTheTop(int[] bins) {
    double rows = IntStream.of(bins).sum();
    double[] shares = new double[bins.length + 1];
    for (int taken = 1; taken <= bins.length; taken++) {
      shares[taken] = shares[taken - 1] + bins[bins.length - taken] / rows;
    }
    return shares;
  }
}
