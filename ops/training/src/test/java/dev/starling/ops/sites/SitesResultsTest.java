package dev.starling.ops.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.Participation;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.SiteResults;
import dev.starling.federation.TestScore;
import dev.starling.ops.results.ReleasedResults;
import dev.starling.ops.results.ReportInput;
import dev.starling.ops.results.ReportWriter;
import dev.starling.ops.terminal.Console;
import dev.starling.rundir.RunDirectory;
import dev.starling.site.Answer;
import dev.starling.site.FinalMix;
import dev.starling.site.SiteState;
import dev.starling.site.SiteStateBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Gives the submitter made-up answers. Each letter of a string names a site. */
class SitesResultsTest {
  private static final String SCHEMA =
      """
      {"format": 2, "features": [{"name": "age", "range": [30, 70]}],
       "target": {"name": "ill", "classes": ["no", "yes"]}}
      """;
  private static final float[] THETA = {1, 0};

  @TempDir private Path folder;

  private final SortedMap<String, SitesFollower.Latest> answers = new TreeMap<>();
  private boolean isCertified = true;
  private Optional<ReportWriter> report = Optional.empty();

  private static List<String> names(String letters) {
    return letters.chars().mapToObj(Character::toString).toList();
  }

  private static FinalMix mean(String sites, boolean modelsDiffer) {
    return new FinalMix(THETA, names(sites), "", modelsDiffer);
  }

  private void hold(String senders, String participants, FinalMix mean, boolean isOfRelease) {
    List<Participation> view =
        names(participants).stream()
            .map(site -> new Participation(site, SiteProgress.NONE, List.of(), 0))
            .toList();
    for (String site : names(senders)) {
      SiteReport report =
          new SiteReport(site, 0, 0, TestScore.NONE, TestScore.NONE, false, "")
              .withModelSha256(isOfRelease ? "" : SiteRequest.digest(THETA));
      Answer outcome =
          new Answer.Outcome(
              report,
              "logistic",
              SCHEMA,
              mean,
              "updates",
              List.of(),
              view,
              Map.of(),
              "",
              List.of());
      answers.put(site, new SitesFollower.Latest(outcome, view, 0));
    }
  }

  private void answer(String site, Answer answer) {
    answers.put(site, new SitesFollower.Latest(answer, List.of(), 0));
  }

  private JsonNode sitesJson() throws IOException {
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    SitesOutput output = new SitesOutput(new Console(nowhere, nowhere, 0), false, true);
    Path out = folder.resolve("out");
    new SitesResults("run", Map.of(), isCertified, answers, output)
        .write(RunDirectory.create(out), () -> report);
    return new JsonMapper().readTree(out.resolve("sites.json").toFile());
  }

  @Test
  void shouldLoseOnlyThePageIfItCannotBeDrawn() throws IOException {
    hold("abc", "abc", mean("abc", false), false);
    report =
        Optional.of(
            new ReportWriter() {
              @Override
              public void write(RunDirectory directory, ReportInput input) {
                throw new AssertionError("the submitter has no such report");
              }

              @Override
              public String sitePage(SiteResults results) {
                throw new AssertionError("the submitter has no such report");
              }

              @Override
              public String submitterPage(ReleasedResults results) {
                throw new InternalError("no fonts");
              }
            });

    assertThat(sitesJson().get("mixed")).hasSize(3);
    assertThat(folder.resolve("out/model.npy")).exists();
    assertThat(folder.resolve("out/report.html")).doesNotExist();
  }

  @Test
  void shouldHaveNothingToSayOfThreeCertifiedSitesThatAgree() throws IOException {
    hold("abc", "abc", mean("abc", false), false);

    JsonNode json = sitesJson();

    assertThat(json.get("unverified")).isEmpty();
    assertThat(json.get("warnings")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "abc, false, false, without certificates",
    "ab,  true,  false, with two sites",
    "abc, true,  true,  the final models differ"
  })
  void shouldSayWhatIsUnverified(
      String sites, boolean hasCertificates, boolean modelsDiffer, String line) throws IOException {
    isCertified = hasCertificates;
    hold(sites, sites, mean(sites, modelsDiffer), false);

    assertThat(sitesJson().get("unverified")).singleElement().asString().contains(line);
  }

  @Test
  void shouldTakeAMeanOfDifferentModelsAsVerifiedOnceTwoSitesHaveComputedIt() throws IOException {
    hold("ab", "abc", new FinalMix(THETA, names("abc"), "", true, true), false);
    hold("c", "abc", mean("abc", true), false);

    assertThat(sitesJson().path("unverified")).isEmpty();
  }

  @Test
  void shouldCountNoSiteThatOnlyTheLeaderHasAddedToTheMean() throws IOException {
    hold("a", "abx", mean("abx", false), false);
    hold("b", "ab", mean("abx", false), false);

    assertThat(sitesJson().get("unverified")).singleElement().asString().contains("with two sites");
  }

  @Test
  void shouldSayThatAnOldReportDoesNotNameItsModel() throws IOException {
    hold("ab", "abc", mean("abc", false), false);
    hold("c", "abc", mean("abc", false), true);

    JsonNode json = sitesJson();

    assertThat(json.get("heldBy")).hasSize(3);
    assertThat(json.get("unverified")).singleElement().asString().contains("site c: a report of");
  }

  @Test
  void shouldNameASiteThatFailsWithoutAFault() throws IOException {
    hold("ab", "abc", mean("abc", false), false);
    answer("c", new Answer.Failure(SiteFault.NONE));

    assertThat(sitesJson().get("warnings"))
        .singleElement()
        .asString()
        .contains("site c sent no results (error)");
  }

  @Test
  void shouldLimitTheWaitOnceOneSiteHasAModelAndOnlyOneSaysThatItWorks() {
    Answer training =
        new Answer.Running(
            SiteStateBuilder.builder().phase(SiteState.Phase.TRAINING).build(), 600, List.of());
    answer("b", training);
    hold("a", "abc", new FinalMix(new float[0], List.of(), "it has given up", false), false);
    assertThat(SitesFollower.hasOneStraggler(answers.values())).isFalse();

    hold("a", "abc", mean("abc", false), false);
    assertThat(SitesFollower.hasOneStraggler(answers.values())).isTrue();

    answer("c", training);
    assertThat(SitesFollower.hasOneStraggler(answers.values())).isFalse();
  }
}
