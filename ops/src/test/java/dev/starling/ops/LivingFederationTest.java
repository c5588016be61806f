package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Sites join, leave and return while a run is in progress. */
@Tag("system")
@Tag("concurrent")
class LivingFederationTest {
  @TempDir private Path folder;

  @Test
  void shouldTrainWithSitesThatJoinAndReturnAndNoticeAChangedTable() throws Exception {
    try (Federation sites = new Federation(folder)) {
      for (String site : List.of("a", "b", "c")) {
        sites.add(site, site.equals("b") ? "peers = [a, c, d]" : "");
      }
      sites.awaitSites();
      Interruption stop = Interruption.none();
      Path out = folder.resolve("out");
      List<String> options =
          List.of("--sites", "--target", "ill", "--updates", "1000000", "--update-rate", "200");
      CompletableFuture<Capture> training =
          Federation.inBackground(() -> sites.trainAs("alice", stop, out, options));
      sites.awaitSteps("a", 50, training);

      sites.add("d", "peers = [a, b, c]\nmapping.weight.add = 50\n");
      sites.awaitSteps("d", 50, training);
      // A site says goodbye only to the sites to which it is connected.
      sites.awaitSites();
      // The first site leads, and was the seed of all others.
      sites.leave("a");
      long before =
          Federation.stepsOf(
              sites.awaitStatus("a to leave", status -> status.nodes().size() == 3), "b");
      sites.awaitSteps("b", before + 50, training);
      Files.writeString(sites.of("a").resolve("train.csv"), Federation.table("a", 70));
      sites.start("a");
      sites.awaitSites();
      long saved = Federation.stepsOf(sites.awaitSteps("a", 1, training), "a");
      sites.awaitSteps("a", saved + 200, training);
      Files.writeString(sites.of("b").resolve("train.csv"), Federation.table("b", 80));
      stop.request();
      Capture run = Federation.await(training);

      assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(run.err())
          .contains(
              "site a: its table changed", "site b: its table changed", "site d: column 'weight'")
          .doesNotContain("site c: its table", "site d: its table");
      JsonNode table = Federation.json(out.resolve("sites.json"));
      assertThat(table.get("mixed")).map(JsonNode::asString).containsExactly("a", "b", "c", "d");
      assertThat(table.at("/sites/2/together/accuracy").asDouble()).isGreaterThan(0.7);
      for (String site : List.of("a", "b", "c", "d")) {
        assertThat(
                sites
                    .of(site)
                    .resolve("runs")
                    .resolve(table.get("run").asString())
                    .resolve("model.npy"))
            .hasSameBinaryContentAs(out.resolve("model.npy"));
      }
      assertThat(sites.audit("a"))
          .anyMatch(entry -> entry.get("event").asString().equals("data-changed"));
    }
  }
}
