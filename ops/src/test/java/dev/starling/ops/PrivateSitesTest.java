package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.federation.SitePrivacy;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.privacy.SampledGaussian;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs among sites whose policies have a privacy budget. */
@Tag("system")
@Tag("concurrent")
class PrivateSitesTest {
  private static final double DELTA = 1e-4;
  private static final String BUDGET = "privacy { epsilon = 4, delta = 1e-4 }\n";
  private static final String SCHEMA =
      """
      {"format": 2,
       "features": [{"name": "age", "range": [30, 65]}, {"name": "absent", "range": [0, 1]},
                    {"name": "pain", "words": ["dull", "none", "sharp"]}],
       "target": {"name": "ill", "classes": ["no", "yes"]}}
      """;

  @TempDir private Path folder;

  private Capture train(Federation sites, String out, String options) {
    Stream<String> schema = Stream.of("--schema", folder.resolve("schema.json").toString());
    return sites.train(
        folder.resolve(out),
        Stream.concat(schema, Stream.of(options.split(" "))).toArray(String[]::new));
  }

  private static PrivacyLedger ledger(Federation sites, String site) {
    return new PrivacyLedger(sites.of(site).resolve(SitePrivacy.LEDGER_FILE), () -> 0);
  }

  @Test
  void shouldReleaseOnlyWhatIsChargedOrPublicUntilTheBudgetIsSpent() throws IOException {
    Files.writeString(folder.resolve("schema.json"), SCHEMA);
    try (Federation sites = new Federation(folder)) {
      sites.add("a", BUDGET);
      sites.add("b", BUDGET + "privacy.public = [rows, scores, warnings, losses]");
      sites.add("c", "");
      sites.awaitSites();
      assertThat(sites.train(folder.resolve("merged"), "--target", "ill").err())
          .contains("sites a, b: refused by rule privacy.schema");
      assertThat(train(sites, "greedy", "--dp-epsilon 5").err())
          .contains("sites a, b: refused by rule privacy.budget");
      assertThat(train(sites, "unasked", "--updates 20").err())
          .contains(
              "sites a, b: refused by rule privacy.budget",
              "needs --dp-epsilon",
              "can ask for ε = 4");
      assertThat(ledger(sites, "a").firstRowCount()).isEmpty();

      Capture first =
          train(sites, "first", "--dp-epsilon 3 --dp-delta 1e-4 --updates 60 --patience 1");

      assertThat(first.exit()).as(first.err()).isEqualTo(ExitCode.OK);
      assertThat(first.out()).contains("each site spends ε = 3, δ = 0.0001 on 60 steps");
      assertThat(first.err())
          .contains("site b: ")
          .doesNotContain("site a: ", "site c: ", "median validation loss");
      requireOnlyPublicFigures(sites, Federation.json(folder.resolve("first/sites.json")));

      Path other = Files.writeString(folder.resolve("other.json"), SCHEMA.replace("yes", "maybe"));
      assertThat(
              sites
                  .train(folder.resolve("probe"), "--schema", other.toString(), "--dp-epsilon", "1")
                  .err())
          .contains("sites a, b: refused by rule privacy.schema");
      String refusal = train(sites, "again", "--dp-epsilon 3 --dp-delta 1e-4").err();
      assertThat(refusal).contains("refused by rule privacy.budget", "a run can ask for ε = 2.");

      String left = refusal.replaceAll("(?s).*?can ask for ε = (\\S+).*", "$1");
      Capture rest = train(sites, "rest", "--updates 20 --dp-delta 1e-4 --dp-epsilon " + left);
      assertThat(rest.exit()).as(rest.err()).isEqualTo(ExitCode.OK);
      assertThat(rest.out()).contains("each site spends ε = 2.");
      assertThat(ledger(sites, "a").spent().epsilon(DELTA)).isBetween(3.9, 4.0);
      Capture beyond = train(sites, "beyond", "--dp-epsilon 1");
      assertThat(beyond.exit()).isEqualTo(ExitCode.FAILED);
      assertThat(beyond.err()).contains("refused by rule privacy.budget", "this site has spent");
    }
  }

  private static void requireOnlyPublicFigures(Federation sites, JsonNode table)
      throws IOException {
    String id = table.get("run").asString();
    assertThat(table.findValues("alone")).isEmpty();
    assertThat(table.get("sites"))
        .map(site -> site.has("together"))
        .containsExactly(false, true, false);
    assertThat(table.at("/sites/0/trainRows").asInt())
        .isEqualTo(ledger(sites, "a").firstRowCount().orElseThrow().rows());
    assertThat(table.at("/sites/1/trainRows").asInt()).isEqualTo(Federation.TRAIN_ROWS);
    assertThat(ledger(sites, "b").firstRowCount()).isEmpty();
    // Site c has no budget, and has also paid for a row count in a run that the others refused.
    assertThat(table.at("/sites/2/privacy/epsilonSpent").asDouble()).isBetween(3.0, 3.2);
    assertThat(table.at("/sites/1/privacy/epsilonSpent").asDouble()).isBetween(2.99, 3.0);
    for (String site : List.of("a", "b", "c")) {
      JsonNode own =
          Federation.json(sites.of(site).resolve("runs").resolve(id).resolve("report.json"));
      assertThat(own.at("/together/rocAuc").asDouble()).isGreaterThan(0.7);
      assertThat(own.has("alone")).isTrue();
      assertThat(own.get("trainRows").asInt()).isEqualTo(Federation.TRAIN_ROWS);
      assertThat(ledger(sites, site).stepsOf(id).orElseThrow().steps())
          .isEqualTo(own.get("steps").asLong())
          .isEqualTo(60);
    }
    assertThat(sites.audit("a"))
        .filteredOn(entry -> entry.get("run").asString().equals(id) && entry.has("what"))
        .map(entry -> entry.get("what").asString())
        .isSubsetOf("rows", "request", "updates", "site-model", "vote", "mean", "model");
  }

  @Test
  void shouldHaveCountedEveryStepWhenASiteIsKilledAndReturns() throws Exception {
    Files.writeString(folder.resolve("schema.json"), SCHEMA);
    Process process = null;
    try (Federation sites = new Federation(folder)) {
      sites.add("a", "");
      sites.add("b", "");
      sites.create("c", BUDGET);
      process = sites.spawn("c");
      sites.awaitStatus("all sites", status -> reachable(status) == 3);
      Interruption stop = Interruption.none();
      String schema = folder.resolve("schema.json").toString();
      // Long enough for the site to return; the ledger charges 400 steps at a time.
      List<String> options =
          List.of(
              "--sites",
              "--schema",
              schema,
              "--dp-epsilon",
              "4",
              "--dp-delta",
              "1e-4",
              "--updates",
              "8000",
              "--update-rate",
              "100");
      CompletableFuture<Capture> training =
          Federation.inBackground(
              () -> sites.trainAs("alice", stop, folder.resolve("out"), options));
      ClusterStatus before = sites.awaitSteps("c", 20, training);
      String id = before.runId();

      process.destroyForcibly().waitFor();
      SampledGaussian charged = ledger(sites, "c").stepsOf(id).orElseThrow();
      assertThat(charged.steps()).isGreaterThanOrEqualTo(Federation.stepsOf(before, "c"));
      sites.awaitStatus("c to be lost", status -> reachable(status) == 2);
      process = sites.spawn("c");
      // The site goes on from its saved count, which cannot be above the charged one.
      sites.awaitSteps("c", charged.steps() + 20, training);
      stop.request();
      Capture run = Federation.await(training);

      assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.INTERRUPTED);
      Path report = sites.of("c").resolve("runs").resolve(id).resolve("report.json");
      long steps = Federation.json(report).get("steps").asLong();
      SampledGaussian all = ledger(sites, "c").stepsOf(id).orElseThrow();
      assertThat(steps).isGreaterThan(charged.steps()).isLessThanOrEqualTo(all.steps());
      assertThat(all.noiseMultiplier()).isEqualTo(charged.noiseMultiplier());
      assertThat(train(sites, "beyond", "--dp-epsilon 4 --dp-delta 1e-4").err())
          .contains("site c: refused by rule privacy.budget", "this site has spent");
    } finally {
      if (process != null) {
        process.destroyForcibly().waitFor();
      }
    }
  }

  private static long reachable(ClusterStatus status) {
    return status.nodes().stream().filter(ClusterStatus.NodeStatus::isReachable).count();
  }
}
