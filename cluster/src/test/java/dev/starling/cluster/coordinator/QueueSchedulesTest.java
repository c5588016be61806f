package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import dev.starling.summary.RunEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Runs several submitters against the coordinator and its nodes, in virtual time. */
class QueueSchedulesTest {
  private static final List<String> USERS = List.of("alice", "bob", "carol");

  @Test
  void shouldRunEveryQueuedRunOnceAndInOrderWithoutItsSubmitterAndThroughFailovers() {
    for (int seed = 0; seed < 150; seed++) {
      try {
        check(seed);
      } catch (AssertionError | RuntimeException fault) {
        throw new AssertionError("seed " + seed + ": " + fault, fault);
      }
    }
  }

  private static void check(int seed) {
    VirtualNodes cluster = new VirtualNodes(seed, 3);
    Random random = cluster.network.random;
    VirtualNode survivor = cluster.members.get(2);
    cluster.network.lossRate = 0.1 * random.nextInt(3);
    cluster.network.lateRate = 0.1 * random.nextInt(2);
    for (String user : USERS) {
      submit(cluster, user, user.equals("alice") ? 150 : 10);
      if (random.nextInt(3) == 0) {
        cluster.restartCoordinator();
      }
    }
    for (int faults = random.nextInt(6); faults > 0; faults--) {
      cluster.network.run(random.nextDouble(20));
      cluster.await(() -> random.nextInt(200) == 0 || survivor.hasStopped());
      VirtualNode oldest = cluster.staying().get(0);
      switch (random.nextInt(oldest.equals(survivor) ? 2 : 3)) {
        case 0 -> cluster.restartCoordinator();
        case 1 -> cluster.isolate(survivor, random.nextDouble(6));
        default -> cluster.kill(oldest);
      }
    }
    cluster.await(() -> survivor.stored.size() == USERS.size());

    assertThat(survivor.opened).isEqualTo(USERS);
    assertThat(survivor.stored.values())
        .allSatisfy(outcome -> {
          assertThat(outcome.owner()).isEqualTo(outcome.run().id());
          assertThat(outcome.entry().exit()).isEqualTo(RunEnd.SECONDS.label());
          assertThat(survivor.keptModels.get(RunPart.of(outcome.run()))).isNotEmpty();
        });
  }

  @Test
  void shouldNameWhoStoppedARunOrTookItOutOfTheQueueAlsoAfterAFailover() {
    VirtualNodes cluster = new VirtualNodes(1, 2);
    List<List<RunEvent>> events = USERS.stream().map(user -> submit(cluster, user, 600)).toList();
    assertThat(events.get(2)).last().extracting("place").isEqualTo(2);

    cluster.request(new CoordinatorMessage.EndRun("bob", "dave"));
    cluster.network.run(2);
    assertThat(events.get(1))
        .contains(new RunEvent.Refused("stopped by dave before training started"));
    assertThat(events.get(2)).last().extracting("place").isEqualTo(1);
    cluster.request(new CoordinatorMessage.EndRun("carol", "carol"));
    cluster.request(new CoordinatorMessage.EndRun("alice", "erin"));
    cluster.network.run(0.5);
    cluster.restartCoordinator();
    cluster.network.run(30);

    assertThat(events.get(0)).last().extracting("result.stoppedBy").isEqualTo("erin");
    assertThat(cluster.waitingRuns()).as("for owners who are away").containsExactly("alice", "bob");
    assertThat(cluster.members.get(0).opened).containsExactly("alice");
    assertThat(cluster.status().queue()).isEmpty();
  }

  /**
   * Repeats a submission until it is answered, as a client does, and confirms nothing. The run has
   * the name of its owner.
   */
  private static List<RunEvent> submit(VirtualNodes cluster, String user, double seconds) {
    List<RunEvent> events = new ArrayList<>();
    CoordinatorMessage submit =
        new CoordinatorMessage.Submit(
            VirtualNodes.describe(3, 0, seconds, List.of()).withId(user),
            true,
            cluster.network.actor(
                user,
                event -> {
                  if (!(event instanceof RunEvent.Contact)) {
                    events.add(event);
                  }
                }),
            user,
            true,
            List.of());
    // A virtual node reports no progress, so a lost start is followed by no other event.
    for (int tries = 0;
        tries < 100 && events.isEmpty() && !cluster.members.get(1).opened.contains(user);
        tries++) {
      cluster.request(submit);
      cluster.network.runUntil(() -> !events.isEmpty(), 5);
    }
    return events;
  }
}
