package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.membership.NodeEnd;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.NodeReport;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs on several real nodes, which share a real media driver process, submitted from outside: with
 * nodes that stay, come and go.
 */
@Tag("system")
class RunOverNodesTest {
  private static final int LEARNERS = 9;

  /** More updates than any run here makes: it lasts until what it is to show has been seen. */
  private static final long UNTIL_STOPPED = 1_000_000;

  private final String cluster = "test-" + UUID.randomUUID().toString().substring(0, 8);
  private final TestRun run = new TestRun();

  @Test
  void shouldTrainOnAllNodesAndBringBackEveryModel() {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterNode second = TestRun.startStanding(cluster, "second", first);
        ClusterNode third = TestRun.startStanding(cluster, "third", first);
        ClusterClient client = clientOf(third)) {
      TestRun.awaitNodes(client, 3);
      // At a low rate, scheduling delays add little to the staleness.
      client.submit(paced("over-three", 40, 5), List.of(), run.events::add);
      RunResult result = TestRun.resultOf(run.awaitEnd());

      assertThat(result.end()).isEqualTo(RunEnd.UPDATES);
      assertThat(result.nodes()).hasSize(3);
      assertThat(Arrays.stream(result.nodeByLearner()).distinct().count())
          .as("nodes with learners")
          .isGreaterThanOrEqualTo(2);
      assertThat(result.test())
          .hasSize(LEARNERS)
          .extracting(LearnerScore::updates)
          .containsOnly(40L);
      assertThat(result.progress().totals().get(LearnerCounter.UPDATES)).isEqualTo(40L * LEARNERS);
      // The target is 1, and the standard error about 0.1.
      assertThat(result.progress().staleness().mean()).isBetween(0.6, 2.0);
      Map<Integer, float[]> models = new TreeMap<>();
      client.readModels(result, 0, models::put);
      assertThat(models).hasSize(LEARNERS);
      assertThat(models.values()).allMatch(theta -> theta.length == models.get(0).length);
      assertThat(client.status().nodes())
          .as("nodes of a cluster without a run")
          .extracting(ClusterStatus.NodeStatus::name)
          .containsExactlyInAnyOrder("first", "second", "third");
    }
  }

  @Test
  @Tag("long")
  void shouldGoOnWhenTheNodeOfItsCoordinatorLeaves() throws Exception {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterNode second = TestRun.startStanding(cluster, "second", first);
        ClusterNode third = TestRun.startStanding(cluster, "third", first);
        ClusterClient client = clientOf(third)) {
      TestRun.awaitNodes(client, 3);
      client.submit(paced("coordinator-leaves", 600), List.of(), run.events::add);
      run.awaitUpdates(40);
      first.leave();
      CompletableFuture<NodeEnd> ended =
          first.whenEnded().toCompletableFuture().orTimeout(60, TimeUnit.SECONDS);
      ClusterStatus status;
      do {
        status = client.status();
        assertThat(status)
            .as("no coordinator, old or new, denies the run")
            .matches(told -> !told.isOfCoordinator() || told.runId().equals("coordinator-leaves"));
      } while (!ended.isDone() || !status.isOfCoordinator());
      assertThat(ended.get()).isEqualTo(NodeEnd.LEFT);
      RunResult result = TestRun.resultOf(run.awaitEnd());

      assertThat(result.end()).isEqualTo(RunEnd.UPDATES);
      assertThat(result.nodes()).hasSize(2);
      assertThat(result.test()).hasSize(LEARNERS);
      assertThat(result.test()).allMatch(score -> score.updates() >= 600);
      assertThat(run.attended)
          .extracting(RunEvent.MembershipChange::text)
          .containsExactly("node first left gracefully");
    }
  }

  @Test
  void shouldGiveTheResultsBeforeAllNodesEnd() throws Exception {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterNode second = TestRun.startStanding(cluster, "second", first);
        ClusterClient client = clientOf(second)) {
      TestRun.awaitNodes(client, 2);
      client.submit(paced("stopped", 100_000), List.of(), run.events::add);
      run.awaitUpdates(20);
      client.stopNodes("");
      RunResult result = TestRun.resultOf(run.awaitEnd());
      Map<Integer, float[]> models = new TreeMap<>();
      client.readModels(result, 0, models::put);

      assertThat(result.end()).isEqualTo(RunEnd.STOPPED);
      assertThat(result.test()).hasSize(LEARNERS);
      assertThat(models).hasSize(LEARNERS);
      for (ClusterNode node : List.of(first, second)) {
        assertThat(node.whenEnded().toCompletableFuture().get(60, TimeUnit.SECONDS))
            .isEqualTo(NodeEnd.LEFT);
      }
    }
  }

  @Test
  @Tag("long")
  void shouldBringBackTheOtherModelsIfANodeGoesAfterTheEnd() throws Exception {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterNode second = TestRun.startStanding(cluster, "second", first);
        ClusterClient client = clientOf(first)) {
      TestRun.awaitNodes(client, 2);
      RunDescription description = paced("goes-after-the-end", 20);
      client.submit(description, List.of(), run.events::add);
      RunResult result = TestRun.resultOf(run.awaitEnd());
      second.leave();
      second.whenEnded().toCompletableFuture().get(60, TimeUnit.SECONDS);
      Map<Integer, float[]> models = new TreeMap<>();

      client.readModels(result, 0, models::put);

      assertThat(models).hasSizeBetween(1, LEARNERS - 1);
      assertThat(client.readLinks(description, result).links()).isPositive();

      Thread.currentThread().interrupt();
      try {
        assertThatThrownBy(() -> client.readLinks(description, result))
            .hasCauseInstanceOf(InterruptedException.class);
      } finally {
        assertThat(Thread.interrupted()).isTrue();
      }
    }
  }

  @Test
  @Tag("long")
  void shouldGiveLearnersToANodeThatJoins() {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterClient client = clientOf(first)) {
      client.submit(paced("joined", UNTIL_STOPPED), List.of(), run.events::add);
      long before = run.awaitUpdates(40).updatesMin();
      try (ClusterNode second = TestRun.startStanding(cluster, "second", first)) {
        assertThat(second.others()).isNotEmpty();
        run.awaitProgress(() -> learnersOf("second", client) >= LEARNERS / 2);
        client.endRun("joined");
        RunResult result = TestRun.resultOf(run.awaitEnd());

        assertThat(result.end()).isEqualTo(RunEnd.STOPPED);
        assertThat(result.nodes()).hasSize(2);
        assertThat(result.nodeByLearner()).contains(0, 1);
        assertThat(run.attended)
            .singleElement()
            .extracting(RunEvent.MembershipChange::text)
            .asString()
            .startsWith("node second has joined: ");
        assertThat(result.test()).hasSize(LEARNERS);
        assertThat(result.test()).allMatch(score -> score.updates() >= before);
      }
    }
  }

  /** How many learners live on a node; 0 before it has said so. */
  private static int learnersOf(String node, ClusterClient client) {
    return client.status().nodes().stream()
        .filter(each -> each.name().equals(node))
        .flatMap(each -> each.report().stream())
        .mapToInt(NodeReport::learners)
        .sum();
  }

  private ClusterClient clientOf(ClusterNode node) {
    return ClusterClient.connect(
        cluster, TestRun.addressOf(node), Optional.empty(), ConfigFactory.empty());
  }

  private static RunDescription paced(String id, long updates) {
    return paced(id, updates, 40);
  }

  private static RunDescription paced(String id, long updates, double rate) {
    return TestRun.describe(
        id, LEARNERS, "digits", TestRun.limits(updates, 0), TestRun.paced(rate));
  }
}
