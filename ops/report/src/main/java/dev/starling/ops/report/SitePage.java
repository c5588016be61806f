package dev.starling.ops.report;

import dev.starling.algorithm.Setting;
import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.federation.Benefit;
import dev.starling.federation.PersonalModel;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteResults;
import dev.starling.federation.TestScore;
import dev.starling.federation.Verdict;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.ops.predict.PermutationImportance;
import dev.starling.ops.report.HtmlPage.Role;
import dev.starling.ops.results.LossCurves;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.results.RowPredictions;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A site's {@code report.html}: the results of a run on its own rows. Not thread-safe. */
final class SitePage {
  /**
   * The most products of a parameter and a row for the importances, which take a few seconds. The
   * submitter does not wait for the page, but it occupies one of the site's workers.
   */
  private static final double MAX_IMPORTANCE_WORK = 2e10;

  private final SiteResults results;
  private final SiteReport report;
  private final Benefit benefit;
  private final Target target;

  SitePage(SiteResults results) {
    this.results = results;
    report = results.report();
    benefit = report.benefit().stream().findFirst().orElse(Benefit.NONE);
    target = results.model().data().target();
  }

  String render() {
    Optional<ModelSections> model =
        report.together().rows() > 0 ? Optional.of(new ModelSections(model())) : Optional.empty();
    Verdict verdict = benefit.verdict();
    boolean isHarmed = verdict.isPresent() && verdict.outcome() == Verdict.Outcome.HARMED;
    String title = "Starling run %s at site %s".formatted(results.runId(), report.site());
    HtmlPage page = new HtmlPage(title, headline(), isHarmed || !results.isAgreed());
    if (!results.withheld().isEmpty()) {
      page.paragraph(Role.PROBLEM, "The submitter gets no model: " + results.withheld() + ".");
    }
    if (verdict.isPresent()) {
      page.paragraph(Role.LEAD, HtmlPage.sentence(verdict.text("the " + finalModelName())));
    }
    if (!benefit.choice().isEmpty()) {
      page.paragraph(Role.LEAD, personal());
    }
    if (report.privacy().isPrivate()) {
      page.paragraph(Role.PROBLEM, privacy());
    }
    String lead = model.map(of -> " " + of.lead()).orElse("");
    page.paragraph(Role.LEAD, ModelSections.headline(target) + "." + lead);
    page.paragraph(Role.FACTS, facts());
    if (model.isPresent()) {
      model.get().write(page);
    } else {
      String reason = report.note().isEmpty() ? "." : ": " + report.note() + ".";
      page.section("Scores").paragraph("The site has no test scores" + reason);
      curves().ifPresent(curves -> ModelSections.addLearningCurve(page, curves));
    }
    page.section("Warnings", warnings());
    return page.finish();
  }

  private String headline() {
    if (!results.isAgreed()) {
      return "The run ended without a shared model";
    }
    if (!benefit.verdict().isPresent()) {
      return "The site has no verdict on the shared model";
    }
    return switch (benefit.verdict().outcome()) {
      case GAINED -> "The shared model is better for this site than local-only training";
      case NO_CLEAR_DIFFERENCE ->
          "The shared model is not clearly better or worse than local-only training";
      case HARMED -> "The shared model is worse for this site than local-only training";
    };
  }

  private String finalModelName() {
    if (results.isAgreed()) {
      return "shared model";
    }
    return results.mixed().equals(List.of(report.site())) ? "site's last model" : "proposed mean";
  }

  private String personal() {
    String text =
        "The site's validation rows chose the %s model as its personal model, in runs/%s/personal."
            .formatted(benefit.choice(), results.runId());
    // The verdict on any other choice repeats the first, or compares the baseline with itself.
    boolean isFineTuned = benefit.choice().equals(PersonalModel.Kind.FINE_TUNED.label());
    return isFineTuned && benefit.personalVerdict().isPresent()
        ? text + " " + HtmlPage.sentence(benefit.personalVerdict().text("the personal model"))
        : text;
  }

  private String privacy() {
    return "With this run, DP-SGD has spent ε = %s at δ = %s. That covers neither the local-only baseline nor this page."
            .formatted(
                NumberFormats.precise(report.privacy().epsilon()),
                Setting.format(report.privacy().delta()))
        + (benefit.choice().isEmpty() ? "" : " " + HtmlPage.sentence(Benefit.NOT_PRIVATE));
  }

  private String facts() {
    List<String> facts = new ArrayList<>(List.of(results.model().model()));
    if (results.isAgreed()) {
      facts.add("mean of " + String.join(", ", results.mixed()));
    }
    if (report.trainRows() > 0) {
      facts.add(NumberFormats.count(report.trainRows()) + " training rows");
    }
    facts.add(NumberFormats.count(report.steps()) + " steps");
    facts.add("submitted by " + results.submitter());
    return String.join(" · ", facts);
  }

  private ModelReport model() {
    SiteResults.Models models = results.models();
    NamedScore first = new NamedScore(finalModelName(), score(report.together(), models.shared()));
    List<NamedScore> scores = new ArrayList<>(List.of(first));
    add(scores, "local-only baseline", report.alone(), models.localOnly());
    add(scores, "personal model (" + benefit.choice() + ")", benefit.personal(), models.personal());
    add(scores, "start model", benefit.start(), models.start());
    first.constant().ifPresent(scores::add);
    String scope =
        results.test().isEmpty()
            ? "The site's tables have changed since the run began, so this page has only the recorded scores."
            : "The predictions and importances below are those of the " + first.name() + ".";
    return ModelReport.of(target, "the site's test set", scores)
        .withNotes(
            List.of("The local-only baseline was trained on this site's rows alone. " + scope))
        .withCurve(curves().orElse(null))
        .withImportances(results.test().flatMap(this::importances).orElse(null), command())
        .withPredictions(
            results
                .test()
                .filter(any -> first.score().classes() != null || first.score().rmse() != null)
                .map(test -> RowPredictions.of(results.model().spec(), models.shared(), test))
                .orElse(null));
  }

  private Optional<LossCurves> curves() {
    return results.curve().map(curve -> LossCurves.ofSites(curve, results.isAgreed()));
  }

  /** Returns those of the final model; empty if they would take too long. */
  private Optional<ColumnImportances> importances(DataSet test) {
    float[] theta = results.models().shared();
    try (PermutationImportance importance =
        new PermutationImportance(
            results.model().spec(),
            theta,
            results.model().data(),
            test,
            PermutationImportance.SEED)) {
      return (double) importance.passes() * importance.rows() * theta.length <= MAX_IMPORTANCE_WORK
          ? Optional.of(importance.measure())
          : Optional.empty();
    }
  }

  private String command() {
    return "# In the site's directory. The table needs the agreed names and units: no mapping applies.\n"
        + "starling evaluate runs/%s --data test.csv --importance".formatted(results.runId());
  }

  private void add(List<NamedScore> scores, String name, TestScore recorded, float[] theta) {
    if (recorded.rows() > 0) {
      scores.add(new NamedScore(name, score(recorded, theta)));
    }
  }

  /** Evaluates θ anew if possible, which gives more metrics than were recorded. */
  private ModelScore score(TestScore recorded, float[] theta) {
    return results
        .test()
        .filter(any -> theta.length > 0)
        .map(test -> new EvaluationSet(test, target).evaluate(results.model().spec(), theta))
        .orElseGet(() -> SubmitterPage.score(recorded, target));
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>(results.warnings());
    if (report.isDataChanged()) {
      warnings.add("The site's tables changed during the run.");
    }
    return warnings;
  }
}
