package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.RestoredQueue;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.reporter.NodeProtocol;
import dev.starling.run.Checkpoints;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunDescription;
import dev.starling.run.RunDescriptionBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Restarts nodes with their disks, in virtual time. */
class QueueRecoveryTest {
  private static final int SCHEDULES = 100;

  private VirtualNodes cluster = new VirtualNodes(1, 3);

  @Test
  void shouldTrainEveryAcceptedRunInOrderWhileNodesAreKilledSinglyAndAllTogether() {
    for (int seed = 0; seed < SCHEDULES; seed++) {
      try {
        check(seed);
      } catch (AssertionError | RuntimeException fault) {
        throw new AssertionError("seed " + seed + ": " + fault, fault);
      }
    }
  }

  private void check(int seed) {
    cluster = new VirtualNodes(seed, 3);
    Random random = cluster.network.random;
    List<String> ids = IntStream.range(0, 8).mapToObj(number -> "run" + number).toList();
    ids.forEach(id -> submit(id, 3 + random.nextInt(8)));
    cluster.network.lossRate = 0.05 * random.nextInt(2);
    List<VirtualNode> dead = new ArrayList<>();
    for (int faults = 0; faults < NodeProtocol.MAX_CRASHES - 1; faults++) {
      cluster.network.run(random.nextDouble(20));
      if (random.nextInt(3) == 0 || cluster.staying().size() == 1) {
        dead.addAll(cluster.killAll());
      } else {
        dead.add(cluster.staying().get(random.nextInt(cluster.staying().size())));
        cluster.kill(dead.getLast());
      }
      Collections.shuffle(dead, random);
      while (!dead.isEmpty() && (cluster.staying().isEmpty() || random.nextInt(4) > 0)) {
        cluster.network.run(random.nextDouble(10));
        cluster.restart(dead.removeLast());
      }
    }
    dead.forEach(cluster::restart);
    cluster.network.run(20);
    cluster.await(() -> cluster.staying().stream().allMatch(node -> node.queue.runs().isEmpty()));

    assertThat(ids).allMatch(id -> outcomeOf(id).orElseThrow().entry().exit().equals("seconds"));
    for (VirtualNode node : cluster.staying()) {
      assertThat(node.opened).isSorted();
    }
  }

  @Test
  void shouldNotRepeatTheRunsOfAStaleQueueAndNotLoseThoseThatItLacks() {
    submit("a", 20);
    submit("b", 5);
    VirtualNode stale = cluster.members.get(2);
    cluster.kill(stale);
    cluster.await(() -> outcomeOf("b").isPresent());
    submit("c", 20);
    submit("d", 5);
    List<VirtualNode> others = cluster.killAll();

    VirtualNode alone = cluster.restart(stale);
    cluster.network.run(QueueRecovery.NODES_TIMEOUT.toSeconds() - 1.0);
    assertThat(alone.opened).as("while it waits for the others").isEmpty();
    cluster.await(() -> alone.isRunning);
    others.forEach(cluster::restart);
    cluster.await(() -> outcomeOf("d").isPresent());

    assertThat(alone.opened).containsExactly("a", "c", "d");
    assertThat(alone.stored.keySet()).extracting(RunPart::runId).containsExactly("c", "d");
  }

  @Test
  void shouldKeepAStopThroughARestart() {
    submit("a", 20);
    submit("b", 5);
    submit("c", 5);
    cluster.request(new CoordinatorMessage.EndRun("b", "bob"));
    cluster.network.run(1);
    cluster.killAll().forEach(cluster::restart);
    cluster.await(() -> outcomeOf("c").isPresent());

    assertThat(cluster.members.get(0).opened).containsExactly("a", "c");
    assertThat(outcomeOf("b").orElseThrow().finalEvent().toString()).contains("stopped by bob");
  }

  @Test
  void shouldTellTheOwnerOfARunThatWasStoppedJustBeforeItsNodesDied() {
    submit("a", 600);
    cluster.request(new CoordinatorMessage.EndRun("a", "alice"));
    cluster.network.run(0.5);
    cluster.killAll().forEach(cluster::restart);
    cluster.await(() -> outcomeOf("a").isPresent());

    assertThat(cluster.members).allMatch(node -> node.opened.isEmpty());
    assertThat(outcomeOf("a").orElseThrow().finalEvent().toString())
        .contains("stopped", "loss of the nodes");
  }

  @Test
  void shouldContinueFromTheNewestCheckpointsOfAllNodes() {
    submit("a", 600);
    List<VirtualNode> dead = cluster.killAll();
    dead.get(0).checkpoints = saved(new CheckpointSurvey.Header(0, 1, 60_000_000_000L, 60));
    dead.get(1).checkpoints = saved(new CheckpointSurvey.Header(0, 2, 70_000_000_000L, 70));
    dead.get(2).checkpoints = saved(new CheckpointSurvey.Header(1, 1, 65_000_000_000L, 65));
    for (VirtualNode node : dead) {
      cluster.restart(node);
      cluster.network.run(10);
    }

    Checkpoints from = cluster.members.get(0).run.checkpoints();
    assertThat(from.fromSeconds()).isEqualTo(70);
    assertThat(from.fromUpdates()).isEqualTo(70 + 65);
    assertThat(from.part()).as("the part that its owner fetches").isZero();
    assertThat(from.firstIncarnation()).isPositive();
  }

  @Test
  void shouldStartAgainIfEveryNodeWithAModelIsLost() {
    submit(VirtualNodes.describe(1, 0, 60, List.of()).withId("a"));
    cluster.network.run(20);
    VirtualNode home =
        cluster.members.stream().filter(node -> !node.slots.isEmpty()).findAny().orElseThrow();
    cluster.kill(home);
    cluster.await(() -> outcomeOf("a").isPresent());

    Checkpoints again = outcomeOf("a").orElseThrow().run().checkpoints();
    assertThat(again.restarts()).isOne();
    assertThat(again.firstIncarnation()).as("that of a start from the beginning").isZero();
  }

  @Test
  void shouldGiveUpOnARunThatKillsItsNodesAndGoOnWithTheNext() {
    submit("killer", 20);
    submit("next", 5);
    for (int crashes = 0; crashes < NodeProtocol.MAX_CRASHES; crashes++) {
      cluster.await(() -> cluster.members.stream().allMatch(VirtualNode::knowsRun));
      cluster.killAll().forEach(cluster::restart);
    }
    cluster.await(() -> outcomeOf("next").isPresent());

    assertThat(cluster.members).allMatch(node -> node.opened.equals(List.of("next")));
    assertThat(outcomeOf("killer").orElseThrow().finalEvent().toString())
        .containsPattern("node n\\d+: it has died 5 times in a row");
  }

  @Test
  void shouldNotBlameARunForOrderlyRestarts() {
    submit("a", 20);
    for (int restarts = 0; restarts < 2 * NodeProtocol.MAX_CRASHES; restarts++) {
      cluster.await(() -> cluster.members.stream().allMatch(VirtualNode::knowsRun));
      cluster.members.forEach(node -> node.protocol.expectExit());
      cluster.killAll().forEach(cluster::restart);
    }
    cluster.await(() -> outcomeOf("a").isPresent());

    assertThat(outcomeOf("a").orElseThrow().finalEvent()).isInstanceOf(RunEvent.Finished.class);
  }

  @Test
  void shouldNotSpendAPrivacyBudgetTwice() {
    submit(
        RunDescriptionBuilder.builder(VirtualNodes.describe(3, 20, 0, List.of()))
            .privacy(new PrivacySettings(1, 1e-5, 1, 0.1, 0))
            .build());
    cluster.killAll().forEach(cluster::restart);
    cluster.await(() -> outcomeOf("run").isPresent());

    assertThat(cluster.members).allMatch(node -> node.opened.isEmpty());
    assertThat(outcomeOf("run").orElseThrow().finalEvent().toString()).contains("privacy budget");
  }

  @Test
  void shouldNotStartAPrivateRunThatAbsentNodesMayHaveTrained() {
    submit("a", 20);
    submit(
        RunDescriptionBuilder.builder(VirtualNodes.describe(3, 20, 0, List.of()))
            .privacy(new PrivacySettings(1, 1e-5, 1, 0.1, 0))
            .build());
    VirtualNode alone = cluster.restart(cluster.killAll().getFirst());
    cluster.await(() -> outcomeOf("run").isPresent());

    assertThat(alone.opened).containsExactly("a");
    assertThat(outcomeOf("run").orElseThrow().finalEvent().toString()).contains("privacy budget");
  }

  @Test
  void shouldRefuseOnlyNewRunsForAFullDisk() {
    submit("a", 20);
    submit("b", 5);
    cluster.join().isDiskFull = true;
    cluster.network.run(3);

    assertThat(submit("c", 5)).containsExactly(new RunEvent.Refused("n4 is full"));
    cluster.await(() -> outcomeOf("b").isPresent());
    assertThat(submit("d", 5)).containsExactly(new RunEvent.Refused("n4 is full"));
    assertThat(cluster.members.get(0).opened).containsExactly("a", "b");
  }

  private static List<RestoredQueue.Saved> saved(CheckpointSurvey.Header header) {
    return List.of(
        new RestoredQueue.Saved(
            new RunPart("a", 0), new CheckpointSurvey(List.of(header), List.of())));
  }

  private Optional<StoredOutcome> outcomeOf(String id) {
    return cluster.staying().stream()
        .flatMap(node -> node.stored.values().stream())
        .filter(outcome -> outcome.run().id().equals(id) && outcome.isUsable())
        .findFirst();
  }

  private List<RunEvent> submit(String id, double seconds) {
    return submit(VirtualNodes.describe(3, 0, seconds, List.of()).withId(id));
  }

  /** Returns the first event, after which a detached submitter exits. */
  private List<RunEvent> submit(RunDescription run) {
    List<RunEvent> events = new ArrayList<>();
    cluster.request(
        new CoordinatorMessage.Submit(
            run, true, cluster.network.actor("client", events::add), "alice", true, List.of()));
    cluster.await(() -> {
      events.removeIf(RunEvent.Contact.class::isInstance);
      return !events.isEmpty();
    });
    return List.copyOf(events);
  }
}
