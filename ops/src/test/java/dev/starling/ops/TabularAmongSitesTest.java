package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The commands around a run of {@code tabular} among real sites. */
class TabularAmongSitesTest {
  private static final String POLICY = "models = [tabular], release.evaluation = true";
  private static final String OPTED_IN = "a,b,c";

  @TempDir private static Path folder;

  private static Federation sites;
  private static Path model;
  private static Capture run;
  private static JsonNode results;

  @BeforeAll
  static void trainAModel() throws IOException {
    sites = new Federation(folder);
    for (String site : OPTED_IN.split(",", -1)) {
      sites.add(site, POLICY + "\nmapping.weight.add = 10\n");
    }
    sites.add("default", "");
    sites.awaitSites();
    model = folder.resolve("model");
    run = train(model, "--target", "ill", "--model", "tabular:8", "--only-sites", OPTED_IN);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    results = Federation.json(model.resolve("sites.json"));
  }

  @AfterAll
  static void stopSites() {
    sites.close();
  }

  private static Capture train(Path out, String... options) {
    List<String> words = new ArrayList<>(List.of("--sites"));
    words.addAll(List.of(options));
    return sites.trainAs("alice", Interruption.none(), out, words);
  }

  @Test
  void shouldTrainUntilThePlateauAndExportTheModel() {
    assertThat(run.out() + run.err()).contains("the validation loss levelled off after");
    assertThat(Federation.meanAuc(results)).isGreaterThan(0.8);
    assertThat(results.path("unverified")).isEmpty();
    assertThat(model.resolve("model.onnx")).isNotEmptyFile();
  }

  @Test
  void shouldFetchTheSameModel() {
    Path fetched = folder.resolve("fetched");

    Capture fetch =
        sites.runAs("alice", "fetch", results.get("run").asString(), "--out", fetched.toString());

    assertThat(fetch.exit()).as(fetch.err()).isEqualTo(ExitCode.OK);
    for (String file : List.of("model.npy", "model.json")) {
      assertThat(fetched.resolve(file)).hasSameBinaryContentAs(model.resolve(file));
    }
  }

  @Test
  void shouldScoreTheModelAsItsRunDidWhenEvaluatingOrStartingFromIt() throws IOException {
    JsonNode scores =
        Federation.json(
            sites.runAs(
                "alice",
                "evaluate",
                model.toString(),
                "--sites",
                "--only-sites",
                OPTED_IN,
                "--format",
                "json"));
    Path further = folder.resolve("further");
    Capture warmStart =
        train(further, "--from", model.toString(), "--only-sites", OPTED_IN, "--format", "json");
    JsonNode continued = Federation.json(warmStart);

    assertThat(scores.at("/all/together")).isEqualTo(results.at("/all/together"));
    assertThat(warmStart.err()).contains("the schema is that of the start model");
    assertThat(continued.at("/sites/0/start")).isEqualTo(results.at("/sites/0/together"));
    assertThat(further.resolve("model.json")).hasSameBinaryContentAs(model.resolve("model.json"));
    assertThat(sites.releases("a", continued.get("run").asString()))
        .doesNotContain("histograms alice");
  }

  @Test
  void shouldNameTheSiteThatHasNotOptedIn() {
    Capture refused = train(folder.resolve("refused"), "--target", "ill", "--model", "tabular");

    assertThat(refused.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err()).contains("site default", "add tabular to models in site.conf");
  }

  @Test
  void shouldLeaveEachSiteAPersonalModelThatScoresAsItsReportSays() throws IOException {
    Path own = sites.of("a").resolve("runs").resolve(results.get("run").asString());
    Federation.await("the personal model", () -> Files.exists(own.resolve("personal")));

    JsonNode scores =
        Federation.json(
            Capture.of(
                "evaluate",
                own.resolve("personal").toString(),
                "--data",
                sites.of("a").resolve("test.csv").toString(),
                "--format",
                "json"));

    assertThat(scores.get("loss").asDouble())
        .isCloseTo(
            Federation.json(own.resolve("report.json")).at("/personal/scores/loss").asDouble(),
            within(1e-6));
    assertThat(own.resolve("personal/model.onnx")).isNotEmptyFile();
    assertThat(own.resolve("model.onnx")).isNotEmptyFile();
    assertThat(results.findValues("verdict")).isEmpty();
  }
}
