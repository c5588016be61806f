package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.config.RunConfig;
import dev.starling.run.RunDescription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RunOnEveryCoreTest {
  private final String cluster = "test-" + UUID.randomUUID().toString().substring(0, 8);
  private final TestRun run = new TestRun();

  @Test
  void shouldUseTheExtraLaneOfASingleNodeForEveryAlgorithm() {
    try (ClusterNode node =
        start(NodeSettings.singleNode(cluster, "127.0.0.1").lanes(3).extraLanes(1))) {
      TestRun.resultOf(run.run(node, primal("first", 3, 20)));
      assertThat(threadsOfLearners(node)).containsExactly("lane-0", "lane-1", "lane-2");

      RunResult other = TestRun.resultOf(run.run(node, TestRun.describe("other", 3, 20)));
      assertThat(threadsOfLearners(node)).containsExactly("lane-0", "lane-1", "lane-2");
      assertThat(other.progress().lanes()).isEqualTo(3);
      assertThat(run.attended).isEmpty();

      TestRun.resultOf(run.run(node, primal("fewer", 2, 20)));
      assertThat(run.attended)
          .extracting(RunEvent.MembershipChange::text)
          .containsExactly("the run has learners for only 2 of 3 cores (--learners)");
    }
  }

  @Test
  @Tag("system")
  void shouldUseTheExtraLanesOfSeveralNodesOnlyForPrimalGossip() {
    try (ClusterNode first = start(standing("a", 2).extraLanes(1));
        ClusterNode second = start(standing("b", 2, first).extraLanes(1))) {
      TestRun.awaitNodes(cluster, first, 2);

      TestRun.resultOf(run.run(first, primal("first", 4, 20)));
      assertThat(threadsOfLearners(second)).containsExactly("lane-0", "lane-1");

      TestRun.resultOf(run.run(first, TestRun.describe("other", 4, 20)));
      assertThat(threadsOfLearners(second)).containsExactly("lane-0", "lane-0");
    }
  }

  @Test
  @Tag("system")
  void shouldFollowTheLanesOfNodesThatComeAndGo() {
    try (ClusterNode first = start(standing("a", 1));
        ClusterNode second = start(standing("b", 2, first).extraLanes(1));
        ClusterClient client =
            ClusterClient.connect(
                cluster, TestRun.addressOf(second), Optional.empty(), ConfigFactory.empty())) {
      TestRun.awaitNodes(client, 2);
      assertThat(first.status().nodes())
          .extracting(node -> node.capacity().lanes())
          .containsExactly(1, 2);
      client.submit(primal("joined", 4, 1_000_000), List.of(), run.events::add);
      awaitShares(client, 1, 3);

      try (ClusterNode third = start(standing("c", 2, first))) {
        awaitShares(client, 1, 2, 1);
        // The coordinator goes with its node.
        first.leave();
        awaitShares(client, 2, 2);

        assertThat(threadsOfLearners(second)).containsExactly("lane-0", "lane-1");
        assertThat(threadsOfLearners(third)).containsExactly("lane-0", "lane-1");
        client.endRun("joined");
        assertThat(TestRun.resultOf(run.awaitEnd()).test()).hasSize(4);
      }
    }
  }

  @Test
  @Tag("system")
  void shouldBeginOnAllAwaitedNodesAndSayIfOneIsMissing() {
    try (ClusterNode first = start(standing("a", 1));
        ClusterClient client =
            ClusterClient.connect(
                cluster, TestRun.addressOf(first), Optional.empty(), ConfigFactory.empty())) {
      client.awaitNodes(1, Duration.ofMinutes(1), () -> {});
      assertThatThrownBy(() -> client.awaitNodes(2, Duration.ZERO, () -> {}))
          .hasMessageStartingWith("only 1 of 2 nodes (a) reached the coordinator");

      try (ClusterNode second = start(standing("b", 1, first))) {
        client.awaitNodes(2, Duration.ofMinutes(1), () -> {});
        client.submit(primal("short", 2, 20), List.of(), run.events::add);

        assertThat(TestRun.resultOf(run.awaitEnd()).test()).hasSize(2);
        assertThat(threadsOfLearners(second)).containsExactly("lane-0");
        assertThat(run.attended).isEmpty();
      }
    }
  }

  @Test
  @Tag("long")
  void shouldExchangeSealedFramesAfterTheDelegatesHaveChangedLanes() {
    try (ClusterNode first = start(standing("a", 2));
        ClusterNode second = start(standing("b", 2, first).host("127.0.0.2"))) {
      TestRun.awaitNodes(cluster, first, 2);
      List<String> keys =
          List.of(
              "algorithm.name=primal-gossip",
              "gossip.between-machines=exchange",
              "data.source=digits",
              "data.split=iid",
              "run.model=softmax",
              "run.learners=4",
              "run.updates=100000000",
              "churn.events=\"1s leave 0,2\"");
      first.submit(RunConfig.load(Optional.empty(), keys).describe("moved"), true, run.events::add);
      assertThat(run.next()).isInstanceOf(RunEvent.Begun.class);
      List<String> secondLane = List.of("lane-1");
      run.awaitProgress(() ->
          threadsOfLearners(first).equals(secondLane)
              && threadsOfLearners(second).equals(secondLane));

      for (int learner : new int[] {1, 3}) {
        long newest = Math.max(versionAt(first, learner), versionAt(second, learner));
        run.awaitProgress(
            () -> Math.min(versionAt(first, learner), versionAt(second, learner)) > newest);
      }
      first.endRun("moved");
      assertThat(TestRun.resultOf(run.awaitEnd()).test()).hasSize(2);
    }
  }

  /** Returns the version of {@code origin} that the node's only learner knows. */
  private static long versionAt(ClusterNode node, int origin) {
    AtomicLong version = new AtomicLong();
    node.readLearners(learner -> version.set(learner.versions().of(origin)));
    return version.get();
  }

  private static void awaitShares(ClusterClient client, Integer... shares) {
    TestRun.awaitStatus(
        client,
        "shares of " + List.of(shares),
        status ->
            status.nodes().stream().map(NodeStatus::learners).toList().equals(List.of(shares)));
  }

  private static List<String> threadsOfLearners(ClusterNode node) {
    List<String> threads = Collections.synchronizedList(new ArrayList<>());
    node.readLearners(learner -> threads.add(Thread.currentThread().getName()));
    return threads;
  }

  /** The clocks are paced, so that the lanes leave the test's cores to the control plane. */
  private static RunDescription primal(String id, int learners, long updates) {
    List<String> keys =
        List.of(
            "algorithm.name=primal-gossip",
            "data.source=digits",
            "data.split=iid",
            "run.model=softmax",
            "clock.kind=paced",
            "clock.update-rate=200",
            "run.learners=" + learners,
            "run.updates=" + updates);
    return RunConfig.load(Optional.empty(), keys).describe(id);
  }

  private NodeSettingsBuilder standing(String name, int lanes, ClusterNode... known) {
    return NodeSettings.builder(cluster, name, "127.0.0.1")
        .lanes(lanes)
        .joins(Arrays.stream(known).map(TestRun::addressOf).toList());
  }

  private static ClusterNode start(NodeSettingsBuilder settings) {
    return ClusterNode.start(
        settings.build(),
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }
}
