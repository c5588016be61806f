package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.federation.Benefit;
import dev.starling.federation.ScoreHistogram;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.federation.TestScore;
import dev.starling.ops.report.HtmlPage.Role;
import dev.starling.ops.results.LossCurves;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.results.ReleasedResults;
import dev.starling.ops.text.SiteScores;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The submitter's {@code report.html}, which has only what the sites released. Not thread-safe. */
final class SubmitterPage {
  private final ReleasedResults results;
  private final Target target;
  private final List<SiteReport> reports;
  private final SiteScores.Row all;
  private final TestScore together;
  private final boolean hasModel;

  SubmitterPage(ReleasedResults results) {
    this.results = results;
    target = results.target();
    reports = results.sites().stream().flatMap(site -> site.report().stream()).toList();
    all = SiteScores.Row.ofAll(reports);
    together = all.together();
    hasModel = !results.mixed().isEmpty();
  }

  String render() {
    Optional<ModelSections> model =
        hasModel && together.rows() > 0
            ? Optional.of(new ModelSections(model()))
            : Optional.empty();
    String title = "Starling run " + results.runId() + " among sites";
    String headline = hasModel ? ModelSections.headline(target) : "The submitter has got no model";
    HtmlPage page = new HtmlPage(title, headline, !hasModel);
    if (hasModel) {
      page.paragraph(
          Role.LEAD, model.map(ModelSections::lead).orElse("No site has released test scores."));
    }
    String mean = hasModel ? " · mean of " + String.join(", ", results.mixed()) : "";
    page.paragraph(Role.FACTS, results.model() + mean);
    model.ifPresent(sections -> sections.write(page));
    sites(page);
    results
        .curve()
        .ifPresent(
            curve -> ModelSections.addLearningCurve(page, LossCurves.ofSites(curve, hasModel)));
    if (model.isPresent() && Double.isFinite(together.rocAuc())) {
      page.section("ROC curve").group("half", () -> page.figure(roc(), 560, 440));
    }
    page.section("Warnings", results.warnings());
    page.section("Unverified", results.unverified().stream().map(HtmlPage::sentence).toList());
    return page.finish();
  }

  private ModelReport model() {
    List<NamedScore> scores =
        new ArrayList<>(List.of(new NamedScore("shared model", score(together, target))));
    List<String> notes = new ArrayList<>();
    if (reports.stream().allMatch(site -> site.alone().rows() == site.together().rows())) {
      TestScore alone = all.alone();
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
    return new NamedScore("constant prediction", score(score, target));
  }

  /** Converts recorded scores, which have nothing per class. */
  static ModelScore score(TestScore score, Target target) {
    ClassifierMetrics metrics =
        target.classes().size() == 2 && Double.isFinite(score.rocAuc())
            ? new ClassifierMetrics(
                target.classes().get(1), score.rocAuc(), null, null, score.loss(), null)
            : null;
    return new ModelScore(
        score.rows(), score.loss(), score.accuracy(), score.rmse(), null, null, metrics);
  }

  private void sites(HtmlPage page) {
    SiteScores scores = SiteScores.whole(target);
    List<SiteScores.Row> rows = results.sites().stream().map(SubmitterPage::row).toList();
    String dash = "a dash stands for a value that was not released";
    page.section("Sites").table("classes", scores.besideBaselines(rows).note(dash));
    for (SiteReportJson.Entry site : results.sites()) {
      site.report()
          .ifPresentOrElse(
              report -> scores.remarks(report).forEach(page::paragraph),
              () -> page.paragraph(site.site() + ": sent no results: " + site.fault().text()));
    }
    Stream<Benefit> benefits = reports.stream().flatMap(site -> site.benefit().stream());
    if (hasModel && benefits.noneMatch(benefit -> benefit.verdict().isPresent())) {
      page.paragraph("No site has released a verdict on whether it gained from the run.");
    }
  }

  private static SiteScores.Row row(SiteReportJson.Entry site) {
    return site.report()
        .map(SiteScores.Row::of)
        .orElse(new SiteScores.Row(site.site(), site.statedRows(), TestScore.NONE, TestScore.NONE));
  }

  private Plot roc() {
    ScoreHistogram histogram = together.histogram();
    Chart chart = new Chart("false positive rate", "true positive rate");
    return ModelPlots.addRoc(chart, "shared model", histogram.roc(), Pen.bold(Palette.BLUE))
        .diagonal("chance")
        .plot(
            "roc",
            "ROC curve of class %s, from the sites' histograms of the scores of %s rows."
                .formatted(target.classes().get(1), NumberFormats.count(histogram.rows())));
  }
}
