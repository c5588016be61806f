package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.membership.NodeEnd;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LearnerScore;
import dev.starling.run.RunDescription;
import dev.starling.summary.NodeDeparture;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces all three nodes of a run, one after another, without checkpoints. */
@Tag("system")
class RollingRestartTest {
  private final String cluster = "test-" + UUID.randomUUID().toString().substring(0, 8);
  private final Deque<ClusterNode> nodes = new ArrayDeque<>();
  private final TestRun run = new TestRun();

  @AfterEach
  void closeNodes() {
    nodes.descendingIterator().forEachRemaining(ClusterNode::close);
  }

  @Test
  void shouldKeepTheModelOfALoneLearner() throws Exception {
    assertAsGoodAsUndisturbed(1);
  }

  @Test
  @Tag("long")
  void shouldKeepTheModelsOfSixLearners() throws Exception {
    assertAsGoodAsUndisturbed(6);
  }

  private void assertAsGoodAsUndisturbed(int learners) throws Exception {
    List<String> names = List.of("a", "b", "c");
    names.forEach(this::start);
    RunResult disturbed;
    try (ClusterClient client =
        ClusterClient.connect(
            cluster, TestRun.addressOf(nodes.getLast()), Optional.empty(), ConfigFactory.empty())) {
      TestRun.awaitNodes(client, names.size());
      client.submit(describe("rolling", learners, 1_000_000, 50), List.of(), run.events::add);
      run.awaitUpdates(100);
      for (String name : names) {
        try (ClusterNode oldest = nodes.removeFirst()) {
          oldest.leave();
          assertThat(oldest.whenEnded().toCompletableFuture().get(60, TimeUnit.SECONDS))
              .isEqualTo(NodeEnd.LEFT);
        }
        start(name);
        run.awaitProgress(() ->
            run.attended.stream()
                .anyMatch(change -> change.text().startsWith("node " + name + " has joined")));
      }
      // The client's contact node has gone too.
      client.endRun("rolling");
      disturbed = TestRun.resultOf(run.awaitEnd());
    }
    long updates = (long) mean(disturbed, LearnerScore::updates);
    RunResult undisturbed =
        TestRun.resultOf(run.run(nodes.getLast(), describe("calm", learners, updates, 500)));

    assertThat(disturbed.test()).hasSize(learners);
    assertThat(disturbed.membershipEvents().departures())
        .extracting(NodeDeparture::node)
        .isEqualTo(names);
    assertThat(disturbed.membershipEvents().returns())
        .hasSizeGreaterThanOrEqualTo(learners)
        .allMatch(each -> each.back().origin() == ModelOrigin.HANDED_OVER);
    assertThat(mean(disturbed, LearnerScore::accuracy))
        .isGreaterThan(0.9)
        .isCloseTo(mean(undisturbed, LearnerScore::accuracy), within(0.01));
  }

  private void start(String name) {
    nodes.add(TestRun.startStanding(cluster, name, nodes.toArray(ClusterNode[]::new)));
  }

  private static RunDescription describe(String id, int learners, long updates, double rate) {
    return TestRun.describe(
        id, learners, "digits", TestRun.limits(updates, 0), TestRun.paced(rate));
  }

  private static double mean(RunResult result, ToDoubleFunction<LearnerScore> value) {
    return result.test().stream().mapToDouble(value).average().orElseThrow();
  }
}
