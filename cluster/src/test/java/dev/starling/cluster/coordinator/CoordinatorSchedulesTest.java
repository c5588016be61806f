package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LearnerScore;
import dev.starling.run.ChurnEvent;
import dev.starling.summary.RunEnd;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the coordinator and its nodes under random faults, in virtual time. */
class CoordinatorSchedulesTest {
  private static final int QUICK_SCHEDULES = 200;

  @Test
  void shouldEndEveryRunOnceWithOneHomePerLearnerAndNoModelLostNeedlessly() {
    check(0, QUICK_SCHEDULES);
  }

  @Test
  @Tag("long")
  void shouldDoSoInAThousandSchedules() {
    check(QUICK_SCHEDULES, 1000);
  }

  @Test
  void shouldEndOnceIfOnlyALeavingNodeIsReachableAtTheEnd() {
    check(785);
  }

  private static void check(int firstSeed, int endSeed) {
    for (int seed = firstSeed; seed < endSeed; seed++) {
      try {
        check(seed);
      } catch (AssertionError | RuntimeException fault) {
        throw new AssertionError("seed " + seed + ": " + fault, fault);
      }
    }
  }

  private static void check(int seed) {
    VirtualNodes cluster = new VirtualNodes(seed, 1 + seed % 4);
    Random random = cluster.network.random;
    cluster.network.lossRate = 0.1 * random.nextInt(3);
    cluster.network.lateRate = 0.1 * random.nextInt(2);
    cluster.members.forEach(node -> drawLoading(node, random));
    int learners = List.of(1, 2, 3, 7, 24).get(random.nextInt(5));
    boolean isTimed = random.nextBoolean();
    List<ChurnEvent> churn =
        isTimed && learners > 2
            ? List.of(
                ChurnEvent.speed(3, 0, 0.5),
                ChurnEvent.of(5, 1, ChurnEvent.Kind.LEAVE),
                ChurnEvent.of(10, 1, ChurnEvent.Kind.JOIN),
                ChurnEvent.of(12, 2, ChurnEvent.Kind.JOIN))
            : List.of();
    cluster.submit(VirtualNodes.describe(learners, isTimed ? 0 : 30, isTimed ? 30 : 0, churn));
    cluster.isClientGone = seed % 3 == 0;
    for (int faults = random.nextInt(12); faults > 0; faults--) {
      // Faults come in bursts, and at the borders of the phases.
      BooleanSupplier isDue =
          switch (random.nextInt(12)) {
            case 0 -> () -> cluster.members.stream().anyMatch(VirtualNode::hasStopped);
            case 1, 2 -> () -> cluster.members.stream().anyMatch(node -> !node.slots.isEmpty());
            case 3, 4, 5 -> () -> cluster.members.stream().anyMatch(node -> node.isRunning);
            default -> () -> true;
          };
      cluster.await(() -> isDue.getAsBoolean() || cluster.hasEnded());
      if (!cluster.network.runUntil(
          cluster::hasEnded, random.nextDouble(random.nextBoolean() ? 1 : 10))) {
        inject(cluster, random);
      }
    }
    if (cluster.awaitEnd() instanceof RunEvent.Finished finished) {
      checkLearners(cluster, finished.result(), !churn.isEmpty());
    } else {
      assertThat(cluster.awaitEnd())
          .isEqualTo(new RunEvent.Failed("every node that had a learner has gone"));
      assertThat(cluster.lostWithNode).hasSize(learners);
    }
    cluster.restartCoordinator();
    cluster.assertEndsOnce();
    if (cluster.awaitEnd() instanceof RunEvent.Finished finished) {
      assertThat(finished.result().end())
          .as("also without a client")
          .isEqualTo(isTimed ? RunEnd.SECONDS : RunEnd.UPDATES);
      checkResultsOutliveTheNextRun(cluster, finished.result(), random);
    }
  }

  private static void checkResultsOutliveTheNextRun(
      VirtualNodes cluster, RunResult result, Random random) {
    RunPart part = new RunPart("run", 0);
    cluster.submitDetached("next");
    for (int faults = random.nextInt(3); faults > 0; faults--) {
      cluster.network.run(random.nextDouble(8));
      if (cluster.staying().stream().anyMatch(VirtualNode::knowsRun)) {
        inject(cluster, random);
      }
    }
    cluster.network.run(60);
    Map<Integer, VirtualNode> homes = new HashMap<>();
    for (VirtualNode node : cluster.staying()) {
      IntStream.range(0, result.nodeByLearner().length)
          .filter(learner -> result.hostOf(learner).equals(Optional.of(node.name + ":25520")))
          .forEach(learner -> homes.put(learner, node));
    }
    if (!homes.isEmpty()) {
      assertThat(cluster.waitingRuns()).as("listed while a node has a model").contains("run");
    }
    homes.forEach((learner, node) -> {
      assertThat(node.keptModels.get(part)).contains(learner);
      assertThat(((RunEvent.Finished) node.stored.get(part).finalEvent()).result().test())
          .isEqualTo(result.test());
    });
    cluster.network.lossRate = 0;
    cluster.network.lateRate = 0;
    cluster.request(new CoordinatorMessage.Release(part, List.of()));
    cluster.network.run(60);
    assertThat(cluster.waitingRuns()).doesNotContain("run");
  }

  private static void drawLoading(VirtualNode node, Random random) {
    node.loadSeconds = random.nextDouble(random.nextInt(6) == 0 ? 200 : 3);
    node.rowSeconds = random.nextInt(4) == 0 ? random.nextDouble(8) : 0;
  }

  private static void inject(VirtualNodes cluster, Random random) {
    // A run cannot outlive the last node that has heard of it.
    List<VirtualNode> nodes = cluster.staying().stream().filter(VirtualNode::knowsRun).toList();
    VirtualNode node = nodes.get(random.nextBoolean() ? 0 : random.nextInt(nodes.size()));
    switch (random.nextInt(nodes.size() > 1 ? 7 : 4)) {
      case 0, 1 -> drawLoading(cluster.join(), random);
      case 2 -> cluster.restartCoordinator();
      case 3 -> cluster.isolate(node, random.nextDouble(6));
      case 4 -> cluster.kill(node);
      default -> node.askToLeave();
    }
  }

  private static void checkLearners(VirtualNodes cluster, RunResult result, boolean hasChurn) {
    List<Integer> scored = result.test().stream().map(LearnerScore::learner).toList();
    assertThat(scored).doesNotHaveDuplicates();
    if (result.end() == RunEnd.UPDATES) {
      assertThat(result.test()).allMatch(score -> score.updates() == 30);
    }
    for (int learner : IntStream.range(0, result.nodeByLearner().length).toArray()) {
      if (!cluster.lostWithNode.contains(learner)) {
        assertThat(scored).contains(learner);
      }
      for (VirtualNode node : cluster.staying()) {
        boolean isHome = result.hostOf(learner).equals(Optional.of(node.name + ":25520"));
        assertThat(node.slots.containsKey(learner))
            .as("learner %d on %s", learner, node.name)
            .isEqualTo(isHome);
        if (isHome) {
          assertThat(node.slots.get(learner).speed).isEqualTo(hasChurn && learner == 0 ? 0.5 : 1);
        }
      }
    }
  }
}
