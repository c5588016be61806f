package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code evaluate --sites} and {@code schema --sites}, at sites with one policy each. */
class SiteQueriesTest {
  private static final List<String> OPEN = List.of("a", "b", "c");
  private static final String EVALUATES = "release.evaluation = true\n";
  private static final String BUDGET = EVALUATES + "privacy { epsilon = 4, delta = 1e-4 }\n";

  @TempDir private static Path folder;
  private static Federation sites;
  private static Path model;

  @BeforeAll
  static void trainAModel() throws IOException {
    sites = new Federation(folder);
    for (String site : OPEN) {
      sites.add(site, EVALUATES);
    }
    sites.add("default", "");
    sites.add("budget", BUDGET);
    sites.add("declared", BUDGET + "privacy.public = [scores]");
    sites.add("few", EVALUATES + "min-count = " + (Federation.TEST_ROWS + 1));
    sites.awaitSites();
    model = folder.resolve("model");
    Capture run =
        sites.train(model, "--target", "ill", "--updates", "100", "--only-sites", "a,b,c");
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
  }

  @AfterAll
  static void stopSites() {
    sites.close();
  }

  private static Capture evaluate(String options) {
    return sites.runAs(
        "alice",
        Stream.concat(
                Stream.of("evaluate", model.toString(), "--sites"), Stream.of(options.split(" ")))
            .toArray(String[]::new));
  }

  private static Capture schema(String options) {
    return sites.runAs("alice", ("schema --sites --target ill " + options).split(" "));
  }

  @Test
  void shouldScoreASavedModelAsItsRunDidAndAuditThat() throws IOException {
    JsonNode ofRun = Federation.json(model.resolve("sites.json"));

    JsonNode scores = Federation.json(evaluate("--only-sites a,b,c --format json"));

    for (String part : List.of("/sites/0", "/sites/1", "/sites/2", "/all")) {
      assertThat(scores.at(part + "/together/rows").asInt()).isPositive();
      assertThat(scores.at(part + "/together")).isEqualTo(ofRun.at(part + "/together"));
    }
    String id = scores.get("run").asString();
    assertThat(sites.releases("b", id)).containsExactly("scores alice");
    assertThat(sites.audit("b"))
        .filteredOn(entry -> entry.get("run").asString().equals(id))
        .map(entry -> entry.get("event").asString())
        .containsExactly("evaluated", "released");
    assertThat(evaluate("--only-sites a,b,c").out()).contains("AUC").containsPattern("all +120 ");
  }

  @ParameterizedTest
  @CsvSource({"default, release.evaluation", "budget, privacy.budget"})
  void shouldScoreNoModelUnlessThePolicyAllowsIt(String site, String rule) throws IOException {
    Capture refused = evaluate("--only-sites " + site);

    assertThat(refused.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err()).contains("site " + site + ": refused by rule " + rule);
    assertThat(refused.out()).isEmpty();
    assertThat(sites.lastAudited(site)).isEqualTo("refused alice " + rule);
  }

  @Test
  void shouldGiveTheScoresOfTheSitesThatConsentAndHaveEnoughRows() throws IOException {
    Capture run = evaluate("--format json");

    JsonNode scores = Federation.json(run);
    assertThat(scores.get("sites"))
        .filteredOn(site -> site.has("together"))
        .map(site -> site.get("site").asString())
        .containsExactly("a", "b", "c", "declared");
    assertThat(scores.findValues("fault"))
        .map(fault -> fault.get("kind").asString())
        .containsExactly("refused", "refused");
    assertThat(scores.findValues("trainRows")).isEmpty();
    assertThat(run.err())
        .contains("site default does not take part", "site budget does not take part");
    assertThat(sites.releases("few", scores.get("run").asString())).doesNotContain("scores alice");
  }

  @Test
  void shouldPrintTheStatisticsOfThePooledRowsAndAuditThat() throws IOException {
    List<String[]> rows =
        OPEN.stream()
            .flatMap(site -> Federation.table(site, Federation.TRAIN_ROWS).lines().skip(1))
            .map(line -> line.split(","))
            .toList();
    double[] ages = rows.stream().mapToDouble(row -> Double.parseDouble(row[0])).toArray();
    double mean = Arrays.stream(ages).average().orElseThrow();
    double variance =
        Arrays.stream(ages).map(age -> (age - mean) * (age - mean)).average().orElseThrow();

    JsonNode columns = Federation.json(schema("--only-sites a,b,c --format json")).get("columns");

    assertThat(columns.findValuesAsString("name")).containsExactly("age", "weight", "pain", "ill");
    assertThat(columns.findValuesAsString("count")).containsOnly("180");
    assertThat(columns.at("/0/mean").asDouble()).isCloseTo(mean, within(1e-6));
    assertThat(columns.at("/0/deviation").asDouble()).isCloseTo(Math.sqrt(variance), within(1e-6));
    assertThat(columns.at("/2/categories/dull").asInt()).isEqualTo(60);
    assertThat(columns.at("/3/categories/yes").asLong())
        .isEqualTo(rows.stream().filter(row -> row[3].equals("yes")).count());
    List<JsonNode> audit = sites.audit("b");
    assertThat(sites.releases("b", audit.get(audit.size() - 1).get("run").asString()))
        .containsExactly("rows alice", "statistics alice");
  }

  @Test
  void shouldWriteTheSchemaThatARunMerges() {
    Path merged = folder.resolve("merged.json");

    Capture run =
        sites.runAs(
            "alice",
            "schema",
            "--sites",
            "--target",
            "ill",
            "--only-sites",
            "a,b,c",
            "--out",
            merged.toString());

    assertThat(run.out()).as(run.err()).contains("dull 60", "training rows: a 60, b 60, c 60");
    assertThat(merged).hasSameTextualContentAs(model.resolve("schema.json"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"budget", "declared"})
  void shouldRefuseStatisticsWithAPrivacyBudget(String site) throws IOException {
    Capture refused = schema("--only-sites " + site);

    assertThat(refused.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err()).contains("refused by rule privacy.schema");
    assertThat(refused.out()).isEmpty();
    assertThat(sites.lastAudited(site)).isEqualTo("refused alice privacy.schema");
  }

  @Test
  void shouldNameNoCategoryWithFewerRowsThanTheLeastCount() {
    Capture run = schema("--only-sites few");

    assertThat(run.out()).as(run.err()).contains("pain").doesNotContain("dull", "sharp");
  }

  @Test
  void shouldFetchTheSameResultsLaterForTheSubmitterOnly() throws IOException {
    String id = Federation.json(model.resolve("sites.json")).get("run").asString();
    Path later = folder.resolve("later");
    Path none = folder.resolve("none");
    sites.certify("bob", "submitter");

    JsonNode fetched =
        Federation.json(
            sites.runAs("alice", "fetch", id, "--out", later.toString(), "--format", "json"));
    Capture ofBob = sites.runAs("bob", "fetch", id, "--out", none.toString());
    Capture unknown = sites.runAs("alice", "fetch", "other-run", "--out", none.toString());

    assertThat(later.resolve("model.npy")).hasSameBinaryContentAs(model.resolve("model.npy"));
    assertThat(fetched.get("all"))
        .isEqualTo(Federation.json(model.resolve("sites.json")).get("all"));
    assertThat(fetched.get("sites")).map(site -> site.get("site").asString()).isEqualTo(OPEN);
    assertThat(ofBob.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(ofBob.err()).contains("only the run's submitter gets its results");
    assertThat(unknown.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(unknown.err()).contains("no site has sent results of run other-run");
    assertThat(none).doesNotExist();
  }
}
