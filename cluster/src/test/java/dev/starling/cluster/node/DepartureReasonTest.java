package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.summary.NodeDeparture;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The node that goes is the coordinator, so its successor must know the reason. */
@Tag("system")
class DepartureReasonTest {
  private final String cluster = "test-" + UUID.randomUUID().toString().substring(0, 8);
  private final TestRun run = new TestRun();

  @Test
  void shouldNameWhoHasStoppedANode() {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterNode second = TestRun.startStanding(cluster, "second", first);
        ClusterClient client = begin(second)) {
      client.stopNodes("first");

      NodeDeparture gone = departureOfRun(client);

      assertThat(gone.stoppedBy()).isNotEmpty().isEqualTo(client.owner());
      assertThat(gone.text())
          .isEqualTo("node first was stopped by " + client.owner() + ", and left gracefully");
    }
  }

  @Test
  void shouldNotCallTheEndOfABrokenNodeGraceful() throws Exception {
    CompletableFuture<Throwable> fault = new CompletableFuture<>();
    try (ClusterNode first =
            ClusterNode.start(
                NodeSettings.builder(cluster, "first", "127.0.0.1").build(), fault::complete);
        ClusterNode second = TestRun.startStanding(cluster, "second", first);
        ClusterClient client = begin(second)) {
      assertThatThrownBy(() ->
              first.readLearners(learner -> {
                throw new InternalError("ends the lane");
              }))
          .hasRootCauseMessage("ends the lane");
      fault.get(60, TimeUnit.SECONDS);
      first.close();

      NodeDeparture gone = departureOfRun(client);

      assertThat(gone.cause()).isEqualTo("failed");
      assertThat(gone.text()).startsWith("node first failed and left the run");
    }
  }

  private ClusterClient begin(ClusterNode contact) {
    ClusterClient client =
        ClusterClient.connect(
            cluster, TestRun.addressOf(contact), Optional.empty(), ConfigFactory.empty());
    TestRun.awaitNodes(client, 2);
    client.submit(
        TestRun.describe("run", 4, "digits", TestRun.limits(100_000, 0), TestRun.paced(20)),
        List.of(),
        run.events::add);
    run.awaitUpdates(5);
    return client;
  }

  private NodeDeparture departureOfRun(ClusterClient client) {
    TestRun.awaitStatus(client, "a departure", status -> !status.departures().isEmpty());
    client.stopRun("run");
    return TestRun.resultOf(run.awaitEnd()).membershipEvents().departures().getFirst();
  }
}
