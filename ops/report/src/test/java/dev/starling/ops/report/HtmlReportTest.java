package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.Target;
import dev.starling.measure.NodeOutages;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.results.ReportInput;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.SplitTable;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.Problem;
import dev.starling.summary.ReturnsSummary;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SampleSummary;
import dev.starling.summary.UnlistedEvents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HtmlReportTest {
  @TempDir Path directory;

  @Test
  void shouldLeavePicturesAndPageInTheDirectory() throws Exception {
    RunDirectory run = RunDirectory.create(directory);

    new RunReport().write(run, SampleRun.input());

    assertThat(run.plot("accuracy-seconds", "png")).isNotEmptyFile();
    assertThat(run.plot("split", "svg")).isNotEmptyFile();
    assertThat(Files.readString(run.report())).startsWith("<!DOCTYPE html>").endsWith("</html>\n");
  }

  @Test
  void shouldTellTheResultInWords() {
    assertThat(render(SampleRun.input()))
        .contains("Every learner is close to centralised SGD")
        .contains("test accuracy is 84.5 %")
        .contains("1.2 points below centralised SGD")
        .contains("16 learners · fashion-mini · dirichlet:0.1 · mlp:64 · 2,003 updates per learner")
        .contains("starling train --seed 7")
        .contains("constant step");
  }

  @Test
  void shouldNeedNothingFromOutside() {
    String html = render(SampleRun.input());

    assertThat(html).doesNotContain("<script", "<link", "@import", "<img");
    assertThat(Pattern.compile("(?:href|src)=\"|url\\((?!#)").matcher(html).find())
        .as("an address in the page")
        .isFalse();
  }

  @Test
  void shouldHaveNoIdTwice() {
    List<String> ids =
        Pattern.compile(" id=\"([^\"]+)\"")
            .matcher(render(SampleRun.input()))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(ids).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void shouldEscapeWhateverComesFromOutside() {
    String evil = "<b>\"&'";
    ReportInput sample = SampleRun.input();
    ReportInput input =
        new ReportInput(
            sample.summary(),
            new MetricsSeries(evil, sample.metrics().rows()),
            List.of(new MetricsSeries(evil, List.of())),
            new SplitTable(evil, List.of(evil), new int[][] {{1}}),
            List.of(new LearnerRow(0, 1L, 1, null, null, null, null, evil)),
            evil,
            evil,
            evil,
            null,
            List.of(),
            null);

    assertThat(render(input)).doesNotContain("<b>").contains("&lt;b&gt;&quot;&amp;&#39;");
  }

  @Test
  void shouldTellWhatWasDoneToTheData() {
    ReportInput sample = SampleRun.input();
    ReportInput input =
        new ReportInput(
            sample.summary(),
            sample.metrics(),
            List.of(),
            null,
            List.of(),
            sample.config(),
            sample.versions(),
            null,
            null,
            List.of("9 rows are left out that lack the target", "2 in column '<b>'"),
            null);

    assertThat(render(input))
        .contains(
            "<h2>Data</h2>",
            "<li>9 rows are left out that lack the target</li>",
            "<li>2 in column &#39;&lt;b&gt;&#39;</li>");
    assertThat(render(sample)).doesNotContain("<h2>Data</h2>");
  }

  @Test
  void shouldTellFirstWhatIsWrongAndThenEachClassByItsName() {
    String evil = "<b>\"&' 運動靴 with a name that no heading of a table has any room for";
    RunSummary summary =
        SampleSummary.whole().toBuilder()
            .problems(List.of(new Problem("always answering '" + evil + "'", "few", "more")))
            .classes(
                new ClassesSummary(evil, 0.6, 0.75, List.of(new ClassScore(evil, 4, 0.5, null))))
            .build();
    ReportInput input =
        new ReportInput(
            summary,
            new MetricsSeries("run", List.of()),
            List.of(),
            new SplitTable("iid", List.of(evil, "b"), filled(2)),
            List.of(),
            "",
            "",
            null,
            null,
            List.of(),
            ModelReport.of(
                Target.ofClasses(evil, List.of(evil, "b")),
                "the test set",
                List.of(
                    new NamedScore(
                        "saved model",
                        new ModelScore(4, 0.7, 0.5, null, null, summary.classes())))));

    assertThat(render(input))
        .doesNotContain("<b>")
        .containsSubsequence(
            "<h1>The run ended with a problem</h1>", "Always answering", "Likely, few. Try more.")
        .contains("<th class=\"name\" title=\"&lt;b&gt;&quot;&amp;&#39; 運動靴 with a name")
        .contains("headi…</th><td>4</td><td>50.0 %</td><td>–</td>");
  }

  @Test
  void shouldDoWithoutAllThatMayBeAbsent() {
    RunIdentity run =
        new RunIdentity(
            "one", 1, "0.1.0", "virtual", 1, 1, 0, 0, "seconds", null, null, null, null, null,
            null);
    ReportInput input =
        new ReportInput(
            RunSummary.builder(run).build(),
            new MetricsSeries("run", List.of()),
            List.of(),
            null,
            List.of(),
            "",
            "",
            null,
            null,
            List.of(),
            null);

    assertThat(
            HtmlReport.render(
                input,
                Plots.all(input),
                Optional.ofNullable(input.model()).map(ModelSections::new)))
        .contains("No score", "1 learner ·", "of virtual time")
        .doesNotContain("null", "NaN", "<svg");
  }

  @Test
  void shouldTellAsWhatEachLearnerCameBack() {
    ReportInput sample = SampleRun.input();
    RunSummary summary =
        sample.summary().toBuilder()
            .departures(List.of(new NodeDeparture("b", "lost", 9.0, 6.1, 6.2, 1.3, 1, 1, 0, 1, "")))
            .arrivals(List.of(new NodeArrival("d", 20.0, 1.5, 2, 14.5)))
            .returns(ReturnsSummary.of(List.of(SampleSummary.returned(3, 0.79)), 0, 0))
            .outages(List.of(new NodeOutages("c", 2, 3.4)))
            .unlisted(new UnlistedEvents(2, 1, 0))
            .build();
    ReportInput input =
        new ReportInput(
            summary,
            sample.metrics(),
            sample.others(),
            sample.split(),
            sample.learners(),
            sample.config(),
            sample.versions(),
            sample.command(),
            null,
            List.of(),
            null);

    assertThat(render(input))
        .contains("node b was lost: detected after 6.1 s, removed after 6.2 s more (at 9.0 s)")
        .contains("node d at 20.0 s, started training 1.5 s later; 2 learners moved there")
        .contains("node c: 2 of its media driver, 3.4 s in all")
        .contains("2 departures, 1 arrivals, outages of 0 nodes")
        .contains(
            "Membership changes",
            "<td>0.70</td><td>1.70</td><td>pushes, the last from learner 5</td>")
        .contains("<td>82.0 %</td><td>0.9</td><td>79.0 %</td><td>1.3</td>");
    assertThat(render(sample)).doesNotContain("Membership changes");
  }

  @Test
  void shouldDrawTheSplitWhenItsTableWouldBeTooLong() {
    ReportInput sample = SampleRun.input();
    ReportInput input =
        new ReportInput(
            sample.summary(),
            sample.metrics(),
            List.of(),
            new SplitTable("iid", List.of("0", "1"), new int[100][2]),
            List.of(),
            "",
            "",
            null,
            null,
            List.of(),
            null);
    ReportInput filled =
        new ReportInput(
            sample.summary(),
            sample.metrics(),
            List.of(),
            new SplitTable("iid", List.of("0", "1"), filled(100)),
            List.of(),
            "",
            "",
            null,
            null,
            List.of(),
            null);

    assertThat(Plots.split(input)).as("a split of no samples").isEmpty();
    assertThat(render(filled))
        .contains("the first 32 of 100 learners")
        .doesNotContain("class=\"split\"");
  }

  @Test
  void shouldCountTheSamplesOfARegressionOnceAndWithoutClasses() {
    ReportInput sample = SampleRun.input();
    ReportInput input =
        new ReportInput(
            sample.summary(),
            sample.metrics(),
            List.of(),
            new SplitTable("iid", List.of("all"), new int[][] {{525}, {524}}),
            List.of(),
            "",
            "",
            null,
            null,
            List.of(),
            null);

    assertThat(render(input))
        .contains("Training samples at each learner, split iid.")
        .containsOnlyOnce(">all</th>")
        .containsOnlyOnce(">525</td>");
  }

  @Test
  void shouldWarnOfAMeasurementThatIsTooShort() {
    RunSummary sample = SampleSummary.whole();
    MeasuredStaleness few =
        new MeasuredStaleness(
            1.0, null, null, null, null, null, null, null, null, null, null, null, true, null, null,
            null, null);
    ReportInput input =
        new ReportInput(
            RunSummary.builder(sample.run()).loss(sample.loss()).staleness(few).build(),
            new MetricsSeries("run", List.of()),
            List.of(),
            null,
            List.of(),
            "",
            "",
            null,
            null,
            List.of(),
            null);

    assertThat(render(input)).contains("Too short: fewer than 500 updates per learner");
  }

  private static int[][] filled(int learners) {
    int[][] samples = new int[learners][2];
    for (int[] row : samples) {
      row[0] = 3;
    }
    return samples;
  }

  private static String render(ReportInput input) {
    return HtmlReport.render(
        input, Plots.all(input), Optional.ofNullable(input.model()).map(ModelSections::new));
  }
}
