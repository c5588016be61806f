package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LinkTable;
import dev.starling.measure.Symptom;
import dev.starling.ops.results.ReportInput;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StalenessDetail;
import dev.starling.summary.InformationAge;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.SampleSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the staleness plots and tables of the report. */
class StalenessPicturesTest {
  private static final double[] SHARES = {0.4, 0.35, 0.15, 0.1};
  private static final double[] LAW = {0.38, 0.36, 0.17, 0.09};

  @Test
  void shouldDrawSharesBesideTheLawAndTheLinksAsAMap() {
    assertThat(Plots.all(input(detail(3, LAW))).stream().map(Plot::name))
        .contains("staleness-shares", "age-shares", "links");
    assertThat(StalenessPlots.updates(detail(3, new double[0])).orElseThrow().toSvg())
        .contains("<svg");
    assertThat(StalenessPlots.links(detail(65, LAW))).as("too many to be told apart").isEmpty();
    assertThat(StalenessPlots.updates(null)).isEmpty();
    assertThat(StalenessPlots.ages(detail(3, LAW), null)).isEmpty();
  }

  @Test
  void shouldListTheStalestLinksAndShowMissingVersionsAsMissing() {
    ReportInput input = input(detail(3, LAW));
    assertThat(
            HtmlReport.render(
                input,
                Plots.all(input),
                Optional.ofNullable(input.model()).map(ModelSections::new)))
        .contains("The 6 stalest of 6 links; links.csv holds all of them")
        .contains("<th>2 → 1</th>", "never directly", "learner pairs have seen none of each other")
        .contains("learner 2", "link: for 31.0 % of its sends the previous model was still queued");
  }

  @Test
  void shouldWriteTheTablesWithTheirDictionary(@TempDir Path folder) throws Exception {
    RunDirectory directory = RunDirectory.create(folder.resolve("run"));
    directory.writeStaleness(detail(3, LAW), List.of());
    assertThat(Files.readAllLines(directory.links()))
        .startsWith("source,target,sent,mixed,stalenessMean,lastHeardSeconds", "0,1,10,9,1.0,7.5")
        .contains("2,1,10,0,3.0,")
        .hasSize(7);
    assertThat(Files.readString(directory.linksColumns())).contains("all 6 links of the run");
    assertThat(Files.readAllLines(directory.shares()))
        .startsWith("unit,from,to,share,law", "updates,0,0,0.4,0.38")
        .contains("updates,3,,0.1,0.09", "ms,0.0,5.0,0.7,", "ms,5.0,,0.3,");
  }

  private static StalenessDetail detail(int learners, double[] law) {
    List<LinkTable.Link> links = new ArrayList<>();
    for (int source = 0; source < learners; source++) {
      for (int target = 0; target < learners; target++) {
        if (target != source) {
          boolean silent = source == 2;
          links.add(
              new LinkTable.Link(
                  source, target, 10, silent ? 0 : 9, 1 + source, silent ? Double.NaN : 7.5));
        }
      }
    }
    LinkTable table = new LinkTable(learners, links.size(), links);
    return new StalenessDetail(SHARES, law, 5, new double[] {0.7, 0.3}, table);
  }

  private static ReportInput input(StalenessDetail detail) {
    ReportInput sample = SampleRun.input();
    MeasuredStaleness staleness =
        new MeasuredStaleness(
            1.0,
            0.01,
            1.0,
            4.0,
            6.0,
            1.9,
            1.0,
            false,
            1.0,
            0.9,
            20.0,
            1.0,
            null,
            7L,
            new InformationAge(9.0, 4.0, 5.0, 5.1, 8.0, 30.0, 44.0, 1),
            LaggingLearner.of(
                new LearnerDiagnosis(2, 100, 1.9, 90, 100, Symptom.UNSENT_PUSHES, 0.31)),
            null);
    return new ReportInput(
        SampleSummary.whole().toBuilder().staleness(staleness).build(),
        sample.metrics(),
        List.of(),
        sample.split(),
        sample.learners(),
        sample.config(),
        sample.versions(),
        sample.command(),
        detail,
        List.of(),
        null);
  }
}
