package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LinkTable;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs on real nodes whose submitter ends, and which another program follows from then on. */
@Tag("system")
class RunFollowedByAnotherTest {
  private static final int LEARNERS = 6;
  private static final long UNTIL_STOPPED = 1_000_000;
  private static final long TIMEOUT_SECONDS = 60;

  private final String cluster = "test-" + UUID.randomUUID().toString().substring(0, 8);
  private final TestRun submitted = new TestRun();
  private final TestRun followed = new TestRun();

  @Test
  void shouldTellAnotherOfTheRunAlsoFromTheCoordinatorThatFollows() throws Exception {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterNode second = TestRun.startStanding(cluster, "second", first)) {
      try (ClusterClient goesAway = clientOf(second)) {
        TestRun.awaitNodes(goesAway, 2);
        goesAway.submit(paced("followed", UNTIL_STOPPED), List.of(), submitted.events::add);
        submitted.awaitUpdates(10);
      }
      try (ClusterClient comes = clientOf(second)) {
        assertThat(comes.follow("followed", 0, followed.events::add))
            .isEqualTo(new RunEvent.Following("followed"));
        assertThat(followed.next()).isEqualTo(new RunEvent.Following("followed"));
        assertThat(followed.next()).isEqualTo(new RunEvent.Begun(2, LEARNERS));
        long before = followed.awaitUpdates(20).updatesMin();
        first.leave();
        first.whenEnded().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        followed.await(progress ->
            progress.nodes() == 1
                && progress.learners() == LEARNERS
                && progress.updatesMin() >= before + 20);
        comes.endRun("followed");
        RunResult result = TestRun.resultOf(followed.awaitEnd());

        assertThat(result.end()).isEqualTo(RunEnd.STOPPED);
        assertThat(result.test()).hasSize(LEARNERS);
        assertThat(result.test()).allMatch(score -> score.updates() >= before);
        assertThat(followed.attended)
            .extracting(RunEvent.MembershipChange::text)
            .contains("node first left gracefully");
        assertThat(modelsOf(result, comes)).hasSize(LEARNERS);
      }
    }
  }

  @Test
  void shouldTellHowARunEndedThatNobodyFollowed() throws Exception {
    try (ClusterNode first = TestRun.startStanding(cluster, "first");
        ClusterNode second = TestRun.startStanding(cluster, "second", first)) {
      try (ClusterClient goesAway = clientOf(first)) {
        TestRun.awaitNodes(goesAway, 2);
        goesAway.submit(paced("ended", 60), List.of(), submitted.events::add);
        assertThat(submitted.next()).isEqualTo(new RunEvent.Begun(2, LEARNERS));
      }
      try (ClusterClient comes = clientOf(first)) {
        TestRun.awaitStatus(comes, "the end of the run", status -> status.runId().isEmpty());
        RunResult result = TestRun.resultOf(comes.follow("ended", 0, followed.events::add));
        assertThat(result.end()).isEqualTo(RunEnd.UPDATES);
        assertThat(result.test()).hasSize(LEARNERS).allMatch(score -> score.updates() == 60);
        assertThat(modelsOf(result, comes)).hasSize(LEARNERS);
        assertThat(comes.readLinks(paced("ended", 60), result).learners()).isEqualTo(LEARNERS);

        second.leave();
        second.whenEnded().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        TestRun.awaitNodes(comes, 1);
        RunResult left = TestRun.resultOf(comes.follow("ended", 0, followed.events::add));
        assertThat(left.nodes()).hasSize(1);
        assertThat(Arrays.stream(left.nodeByLearner())).containsOnly(0, -1);
        assertThat(modelsOf(left, comes))
            .as("what the first node has")
            .hasSize((int) Arrays.stream(left.nodeByLearner()).filter(home -> home == 0).count());

        Map<Integer, float[]> models = modelsOf(left, comes);
        LinkTable links = comes.readLinks(paced("ended", 60), left);
        submitted.events.clear();
        comes.submit(paced("next", UNTIL_STOPPED), List.of(), submitted.events::add);
        submitted.awaitUpdates(1);
        TestRun.awaitStatus(comes, "the stored results", status -> !status.waiting().isEmpty());
        assertThat(comes.status().waiting())
            .extracting(ClusterStatus.WaitingRun::runId)
            .containsExactly("ended");
        RunResult kept = TestRun.resultOf(comes.follow("ended", 0, followed.events::add));
        assertThat(modelsOf(kept, comes)).usingRecursiveComparison().isEqualTo(models);
        assertThat(comes.readLinks(paced("ended", 60), kept)).isEqualTo(links);

        comes.release(paced("ended", 60), List.of());
        TestRun.awaitStatus(comes, "the release", status -> status.waiting().isEmpty());
        assertThat(comes.follow("ended", 0, followed.events::add))
            .isEqualTo(new RunEvent.Unknown("ended"));
        comes.endRun("next");
        submitted.awaitEnd();
      }
    }
  }

  @Test
  void shouldTellOneAloneAndOfNoOtherRunOrPart() {
    try (ClusterNode only = TestRun.startStanding(cluster, "only");
        ClusterClient client = clientOf(only)) {
      assertThat(client.follow("none", 0, followed.events::add))
          .isEqualTo(new RunEvent.Unknown("none"));
      client.submit(paced("one", UNTIL_STOPPED), List.of(), submitted.events::add);
      submitted.awaitUpdates(5);
      assertThat(client.follow("other", 0, followed.events::add))
          .isEqualTo(new RunEvent.Unknown("other"));
      assertThat(client.follow("one", 1, followed.events::add))
          .isEqualTo(new RunEvent.Unknown("one"));
      followed.events.clear();

      assertThat(client.follow("one", 0, followed.events::add))
          .isEqualTo(new RunEvent.Following("one"));
      assertThat(submitted.awaitEnd()).isEqualTo(new RunEvent.Superseded("one"));
      followed.awaitUpdates(10);
      client.endRun("one");
      assertThat(TestRun.resultOf(followed.awaitEnd()).test()).hasSize(LEARNERS);
      assertThat(submitted.events).as("after the last word").isEmpty();
    }
  }

  private static Map<Integer, float[]> modelsOf(RunResult result, ClusterClient client) {
    Map<Integer, float[]> models = new TreeMap<>();
    client.readModels(result, 0, models::put);
    return models;
  }

  private ClusterClient clientOf(ClusterNode node) {
    return ClusterClient.connect(
        cluster, TestRun.addressOf(node), Optional.empty(), ConfigFactory.empty());
  }

  private static RunDescription paced(String id, long updates) {
    return TestRun.describe(id, LEARNERS, "digits", TestRun.limits(updates, 0), TestRun.paced(40));
  }
}
