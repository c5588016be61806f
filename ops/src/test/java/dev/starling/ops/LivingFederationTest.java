package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sites join, leave and return while a run is in progress. */
@Tag("system")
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
      List<String> options = List.of("--sites", "--target", "ill", "--updates", "1000000");
      CompletableFuture<Capture> training =
          CompletableFuture.supplyAsync(
              () -> sites.trainAs("alice", stop, out, options), task -> new Thread(task).start());
      awaitTraining(sites, "c");

      sites.add("d", "peers = [a, b, c]\nmapping.weight.add = 50\n");
      awaitTraining(sites, "d");
      // The oldest site coordinates, so that another has to take over with the joiner's slot.
      sites.leave("a");
      sites.await("a to leave", status -> status.nodes().size() == 3 && status.learnersLive() == 3);
      Files.writeString(sites.of("a").resolve("train.csv"), Federation.table("a", 70));
      sites.start("a");
      awaitTraining(sites, "a");
      Files.writeString(sites.of("b").resolve("train.csv"), Federation.table("b", 80));
      stop.request();
      Capture run = training.get(3, TimeUnit.MINUTES);

      assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(run.err())
          .contains(
              "site a: its table changed", "site b: its table changed", "site d: column 'weight'")
          .doesNotContain("site c: its table", "site d: its table");
      JsonNode table = Federation.json(out.resolve("sites.json"));
      assertThat(table.get("mixed")).map(JsonNode::asText).containsExactly("a", "b", "c", "d");
      assertThat(table.at("/sites/2/together/accuracy").asDouble()).isGreaterThan(0.7);
      for (String site : List.of("a", "b", "c", "d")) {
        assertThat(
                sites
                    .of(site)
                    .resolve("runs")
                    .resolve(table.get("run").asText())
                    .resolve("model.npy"))
            .hasSameBinaryContentAs(out.resolve("model.npy"));
      }
      assertThat(sites.audit("a"))
          .anyMatch(entry -> entry.get("event").asText().equals("data-changed"));
    }
  }

  private static void awaitTraining(Federation sites, String site) {
    sites.await(
        "updates of " + site,
        status ->
            status.nodes().stream()
                .filter(node -> node.name().equals(site))
                .flatMap(node -> node.report().stream())
                .anyMatch(report -> report.totals().get(LearnerCounter.UPDATES) >= 50));
  }
}
