package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.ResultFormat;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Fetches the results that the nodes of each release stored. The script {@code
 * ops/src/test/bash/store-results} let the releases write them, and fetch the expected values.
 */
class StoredResultsTest {
  static final List<String> RELEASES = List.of("0.8");

  private static final List<String> MEASURED =
      List.of(
          "/run/updatesPerLearner",
          "/run/exit",
          "/accuracy/median",
          "/updates/total",
          "/gossip/sent",
          "/gossip/mixed",
          "/gossip/bytes",
          "/staleness/mean");

  @TempDir Path folder;

  @ParameterizedTest
  @FieldSource("RELEASES")
  void shouldKnowEveryRecordThatTheReleaseCouldStore(String release) throws IOException {
    StoredRunsTest.unpack(release + "-results", folder);
    Path outcome = folder.resolve("n1/run-" + idOf("table")).resolve(StoredOutcome.FILE);

    assertThat(ResultFormat.obstacles(Files.readAllBytes(outcome)))
        .as("changes that break stored results; a new component needs a line in ResultFormat.ADDED")
        .isEmpty();
  }

  /** The table is no longer there, and a node has left the other run. */
  @Tag("system")
  @Tag("concurrent")
  @ParameterizedTest
  @FieldSource("RELEASES")
  void shouldFetchWhatTheReleaseFetched(String release) throws Exception {
    StoredRunsTest.unpack(release + "-results", folder);
    NodesHere nodes = new NodesHere("upgraded", folder);

    try (ClusterNode n1 = start(nodes, "n1");
        ClusterNode n2 = start(nodes, "n2", n1)) {
      nodes.await(n2, "n1", "n2");
      for (String run : List.of("table", "departure")) {
        Path out = folder.resolve("fetched-" + run);
        Capture fetch =
            Capture.of(
                "fetch",
                idOf(run),
                "--out",
                out.toString(),
                "--cluster",
                n1.address(),
                "--cluster-name",
                nodes.cluster());

        assertThat(fetch.exit()).as(fetch.err()).isEqualTo(ExitCode.OK);
        assertThat(out.resolve("model.npy"))
            .hasSameBinaryContentAs(folder.resolve(run).resolve("model.npy"));
        JsonNode now = summaryIn(out);
        JsonNode then = summaryIn(folder.resolve(run));
        for (String key : MEASURED) {
          assertThat(now.at(key)).as(run + key).isEqualTo(then.requiredAt(key));
        }
        assertThat(now.path("transport")).isEqualTo(then.path("transport"));
        assertThat(now.path("departures")).isEqualTo(then.path("departures"));
      }
    }
  }

  private String idOf(String run) throws IOException {
    return Files.readString(folder.resolve(run + ".id")).strip();
  }

  private static JsonNode summaryIn(Path run) {
    return new ObjectMapper().readTree(run.resolve("summary.json"));
  }

  private ClusterNode start(NodesHere nodes, String name, ClusterNode... seeds) {
    return ClusterNode.start(
        NodeSettings.builder(nodes.cluster(), name, "127.0.0.1")
            .aeronDirectory(folder)
            .results(Optional.of(folder.resolve(name)))
            .joins(Arrays.stream(seeds).map(NodesHere::addressOf).toList())
            .build(),
        fault -> {
          throw new AssertionError("the node failed", fault);
        });
  }
}
