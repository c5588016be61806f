package dev.starling.ops;

import static dev.starling.ops.Federation.json;
import static dev.starling.ops.Federation.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.federation.Benefit;
import dev.starling.federation.ScoreHistogram;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.federation.TestScore;
import dev.starling.federation.Verdict;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.runs.RunStore;
import dev.starling.ops.runs.SitesSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code runs} and {@code compare} on the directories of a site and of the submitter. */
class RunsAmongSitesTest {
  private static final String RUN = "20261120-071500-seed7";
  private static final SiteReport NORTH = report("north", 0.75);

  @TempDir private Path folder;

  private Path ofSite;
  private Path ofSubmitter;

  private static SiteReport report(String site, double accuracy) {
    return new SiteReport(site, 60, 100, score(0.5, accuracy), score(0.25, 0.9), false, "");
  }

  private static TestScore score(double loss, double accuracy) {
    return new TestScore(40, loss, accuracy, Double.NaN, Double.NaN, ScoreHistogram.NONE);
  }

  private static String sitesJson(List<String> mixed, SiteReport... reports) {
    return SiteReportJson.ofRun(
        RUN,
        mixed,
        SiteReportJson.Provenance.NONE,
        Stream.of(reports)
            .map(report ->
                new SiteReportJson.Entry(report.site(), Optional.of(report), SiteFault.NONE))
            .toList(),
        "",
        List.of());
  }

  @BeforeEach
  void writeBothDirectories() throws IOException {
    List<String> mixed = List.of("north", "south");
    SiteReport harmed =
        NORTH.withBenefit(List.of(Benefit.NONE.withVerdict(new Verdict(40, true, -0.25, 0.1))));
    ofSite = Files.createDirectory(folder.resolve(RUN));
    Files.createFile(ofSite.resolve("data.sha256"));
    Files.createFile(ofSite.resolve("request.json"));
    Files.writeString(
        ofSite.resolve("report.json"),
        SiteReportJson.ofSite(RUN, "alice", mixed, "", harmed, List.of(), List.of()));
    ofSubmitter = Files.createDirectory(folder.resolve("together"));
    Files.writeString(
        ofSubmitter.resolve("sites.json"), sitesJson(mixed, NORTH, report("south", 0.85)));
  }

  private Capture runs(String... words) {
    return Capture.of(
        Stream.of(new String[] {"runs"}, words, new String[] {"--in", folder.toString()})
            .flatMap(Stream::of)
            .toArray(String[]::new));
  }

  @Test
  void shouldListBothWithTheirOwnScores() throws IOException {
    assertThat(runs().out())
        .containsPattern(RUN + " .*site north .*75.0")
        .containsPattern("together .*all sites .*80.0");
    assertThat(json(runs("--format", "json")))
        .map(run -> run.path("begun").asString() + " " + run.at("/amongSites/run").asString())
        .containsExactly("2026-11-20T07:15 " + RUN, "2026-11-20T07:15 " + RUN);
  }

  @Test
  void shouldShowTheSubmitterARowPerSite() throws IOException {
    assertThat(runs("show", "together").out())
        .containsPattern("all sites +– +80 +0.500 +0.250 +80.0 +90.0")
        .containsPattern("site south +– +40 +0.500 +0.250 +85.0 +90.0");
    assertThat(json(runs("show", "together", "--format", "json")))
        .isEqualTo(json(ofSubmitter.resolve("sites.json")));
  }

  @Test
  void shouldCompareInATableAndWriteNoPage() {
    Path out = folder.resolve("comparison");
    Capture compared =
        succeed("compare", ofSite.toString(), ofSubmitter.toString(), "--out", out.toString());

    assertThat(compared.out())
        .containsPattern(RUN + " +site north +harmed +40 ")
        .containsPattern("together +all sites +– +80 ");
    assertThat(compared.err()).contains("not plotted");
    assertThat(out).doesNotExist();
  }

  @Test
  void shouldListRunsWithoutAModelOrWithoutReadableResults() throws IOException {
    Files.writeString(ofSubmitter.resolve("sites.json"), sitesJson(List.of()));
    Files.writeString(ofSite.resolve("report.json"), "{\"run\":");

    assertThat(runs().out())
        .containsPattern("together .*no model released")
        .containsPattern(RUN + " .*corrupt");
    assertThatThrownBy(() -> SitesSummary.read(ofSite))
        .hasMessageContaining("report.json is corrupt: it is not valid JSON");
  }

  @Test
  void shouldFindARunAmongSitesByAPartOfItsNameLikeAnyOther() throws IOException {
    Path ordinary = Files.createDirectory(folder.resolve("20261120-093000-seed7"));
    Files.createFile(ordinary.resolve("metrics-columns.csv"));

    assertThatThrownBy(() -> new RunStore(folder).find("seed7"))
        .hasMessageContaining("matches 2 runs");
    assertThat(new RunStore(folder).find("093000")).isEqualTo(ordinary);
    assertThat(new RunStore(folder).find("071500")).isEqualTo(ofSite);
  }

  @Test
  void shouldRemoveASitesRecordOnlyByForce() {
    assertThat(runs("rm", RUN).err()).contains("starling fetch", "--force");
    assertThat(ofSite).exists();

    assertThat(runs("rm", "together").exit()).isEqualTo(ExitCode.OK);
    assertThat(runs("rm", RUN, "--force").exit()).isEqualTo(ExitCode.OK);
    assertThat(folder).isEmptyDirectory();
  }
}
