package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.federation.Benefit;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.PrivacySpent;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson.Entry;
import dev.starling.federation.SiteResults;
import dev.starling.federation.TestScore;
import dev.starling.federation.Verdict;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import dev.starling.ops.results.ReleasedResults;
import dev.starling.saved.ModelDescription;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The pages of a site and of the submitter. */
class SitePagesTest {
  private static final String EVIL = "<b>=1";
  private static final Target TARGET = Target.ofClasses(EVIL, List.of("no", EVIL));
  private static final ModelDescription MODEL =
      ModelDescription.of("test", "logistic", DataSchema.ofNumbers("x", 1, Scale.NONE, TARGET));
  private static final DataSet ROWS =
      new DataSet("test", 1, 2, new float[] {-2, 1, -1, 2}, new float[] {0, 0, 0, 1});

  /** A weight and a bias, which predict one of the rows correctly; the baseline predicts three. */
  private static final float[] SHARED = {-1, 0};

  private static final float[] LOCAL_ONLY = {1, 0};

  private static final SiteReport REPORT =
      new SiteReport(
          EVIL,
          60,
          100,
          TestScore.of(MODEL, SHARED, ROWS),
          TestScore.of(MODEL, LOCAL_ONLY, ROWS),
          false,
          "");
  private static final SiteReport HARMED =
      REPORT.withBenefit(
          List.of(
              Benefit.NONE
                  .withVerdict(new Verdict(4, true, -1, 0.5))
                  .withChoice("local-only")
                  .withPersonal(REPORT.alone())));
  private static final PooledCurve CURVE =
      new PooledCurve(
          List.of(new ValidationPoint(10, 0.7), new ValidationPoint(20, 0.5)), 20, Anneal.NONE);

  private static String sitePage(boolean isAgreed, SiteReport report, Optional<DataSet> test) {
    return new RunReport()
        .sitePage(
            new SiteResults(
                "id",
                EVIL,
                MODEL,
                isAgreed,
                List.of(EVIL),
                isAgreed ? "" : "too few sites",
                report,
                List.of(EVIL),
                Optional.empty(),
                test,
                new SiteResults.Models(SHARED, LOCAL_ONLY, LOCAL_ONLY, new float[0])));
  }

  private static String submitterPage(
      List<String> mixed, Optional<PooledCurve> curve, Entry... sites) {
    return new RunReport()
        .submitterPage(
            new ReleasedResults(
                "id", EVIL, TARGET, mixed, List.of(sites), curve, List.of(EVIL), List.of(EVIL)));
  }

  private static Entry entry(SiteReport report) {
    return new Entry(report.site(), Optional.of(report), SiteFault.NONE);
  }

  @Test
  void shouldLeadASitesPageWithItsVerdictAndKeepNamesAsText() {
    assertThat(sitePage(true, HARMED, Optional.of(ROWS)))
        .containsSubsequence(
            "<h1>The shared model is worse for this site",
            "chose the local-only model",
            "Predicting &lt;b&gt;=1",
            "the shared model has an accuracy of 25.0",
            "A constant prediction has an accuracy of 75.0",
            "<th>personal model (local-only)</th>",
            "ROC curve of class &lt;b&gt;=1",
            "Confusion matrix",
            "Permutation importance",
            "over 5 repeats on 4 rows of the site")
        .doesNotContain("<b>", "NaN", "DP-SGD", "--importance");
  }

  @Test
  void shouldShowOnlyTheRecordedScoresOfASiteWhoseTablesHaveChanged() {
    assertThat(sitePage(true, HARMED, Optional.empty()))
        .contains(
            "an accuracy of 25.0",
            "tables have changed",
            "evaluate runs/id --data test.csv --importance")
        .doesNotContain("<svg");
  }

  @Test
  void shouldNotCallTheModelOfAnAbandonedRunShared() {
    assertThat(sitePage(false, HARMED, Optional.of(ROWS)))
        .contains("ended without a shared model", "gets no model: too few sites", "last model has")
        .doesNotContain("the shared model");
  }

  @Test
  void shouldSayWhyASiteHasNoScoresAndWhatDpSgdDoesNotCover() {
    SiteReport report =
        HARMED
            .withTogether(TestScore.NONE)
            .withNote("no test.csv")
            .withPrivacy(new PrivacySpent(2, 1e-5, 0, 100, 0.1, 1, false));

    assertThat(sitePage(true, report, Optional.empty()))
        .contains("no test scores: no test.csv.", "ε = 2", "so it is not private");
  }

  @Test
  void shouldShowTheSubmitterTheReleasedScoresAndTheLearningCurve() {
    Entry lost = new Entry("b", Optional.empty(), new SiteFault(SiteFault.DISK, EVIL));

    assertThat(submitterPage(List.of(EVIL), Optional.of(CURVE), entry(HARMED), lost))
        .contains(
            "the shared model has an accuracy of 25.0",
            "&lt;b&gt;=1: harmed: ",
            "b: sent no results: &lt;b&gt;=1",
            "Learning curve",
            "at the mark",
            "from the sites")
        .containsPattern("constant prediction</th><td>0.562")
        .doesNotContain("<b>", "NaN", "No site has released");
  }

  @Test
  void shouldShowTheSubmitterNoScoreThatWasWithheld() {
    assertThat(submitterPage(List.of("a"), Optional.empty(), entry(HARMED.released(60, false, 1))))
        .contains("No site has released test scores", "No site has released a verdict")
        .doesNotContain("25.0", "harmed", "<svg", "NaN");
  }

  @Test
  void shouldNotPoolBaselinesThatCoverOtherRowsThanTheSharedModel() {
    Entry withoutBaseline = entry(REPORT.withAlone(TestScore.NONE));

    assertThat(submitterPage(List.of("a"), Optional.empty(), entry(REPORT), entry(REPORT)))
        .contains("<th>local-only baselines</th>");
    assertThat(submitterPage(List.of("a"), Optional.empty(), entry(REPORT), withoutBaseline))
        .doesNotContain("<th>local-only baselines</th>");
  }

  @Test
  void shouldSayThatTheSubmitterHasGotNoModel() {
    assertThat(submitterPage(List.of(), Optional.of(CURVE)))
        .contains("has got no model", "Learning curve")
        .doesNotContain("shared model");
  }
}
