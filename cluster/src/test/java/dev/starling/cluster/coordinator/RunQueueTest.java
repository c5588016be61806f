package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.CoordinatorMessage.Submit;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the queue with a plain list, under random requests and takeovers. */
class RunQueueTest {
  private static final RunDescription RUN = VirtualNodes.describe(2, 5, 0, List.of());
  private static final List<String> USERS = List.of("alice", "bob", "carol");

  @Test
  void shouldKeepTheOrderOfArrivalAndRoomForEveryResult() {
    for (int seed = 0; seed < 20; seed++) {
      try {
        check(new VirtualNetwork(seed));
      } catch (AssertionError fault) {
        throw new AssertionError("seed " + seed + ": " + fault, fault);
      }
    }
  }

  @Test
  void shouldLetAResumedRunReplaceItsPartOnlyIfThatWasStoppedWhileItWaited() {
    VirtualNetwork network = new VirtualNetwork(0);
    RunQueue queue = new RunQueue();
    Submit first = submission(network, "first", "alice", true);
    Submit second = submission(network, "second", "bob", true);
    queue.add(first, Set.of());
    queue.add(second, Set.of());
    assertThat(queue.add(resumed(second), Set.of())).isPresent();

    queue.stop("first", "carol");
    queue.stop("second", "carol");

    assertThat(queue.add(resumed(first), Set.of())).as("a run that is still ending").isPresent();
    assertThat(queue.add(resumed(second), Set.of())).isEmpty();
    assertThat(queue.all()).extracting(run -> run.part().number()).containsExactly(0, 1);
  }

  private static Submit resumed(Submit before) {
    RunDescription run = before.run().withCheckpoints(before.run().checkpoints().resumed(1, 5));
    return new Submit(run, true, before.submitter(), before.owner(), true, List.of());
  }

  private static void check(VirtualNetwork network) {
    Random random = network.random;
    RunQueue queue = new RunQueue();
    List<Submit> expected = new ArrayList<>();
    Map<String, String> stoppers = new HashMap<>();
    Set<String> unfetched = new HashSet<>();
    int refusedForRoom = 0;
    for (int step = 0; step < 800; step++) {
      String user = USERS.get(random.nextInt(USERS.size()));
      int choice = expected.isEmpty() ? 0 : random.nextInt(12);
      Submit any = expected.isEmpty() ? null : expected.get(random.nextInt(expected.size()));
      if (choice < 5) {
        Submit next = submission(network, "run" + step, user, random.nextInt(5) > 0);
        boolean hasRoom = expected.size() + unfetched.size() < RunQueue.MAX_RUNS;
        boolean isAccepted = hasRoom && (next.waits() || expected.isEmpty());
        assertThat(queue.add(next, unfetched).isEmpty()).isEqualTo(isAccepted);
        refusedForRoom += hasRoom ? 0 : 1;
        if (isAccepted) {
          expected.add(next);
        }
      } else if (choice < 8) {
        String id = expected.remove(0).run().id();
        queue.remove(queue.first().orElseThrow().part());
        unfetched.add(id);
        assertThat(queue.add(submission(network, id, user, true), Set.of()).orElseThrow())
            .contains("already been used");
      } else if (choice == 8) {
        assertThat(queue.add(any, unfetched)).as("a repeated submission").isEmpty();
        assertThat(queue.add(submission(network, any.run().id(), user, true), unfetched))
            .isPresent();
      } else if (choice == 9) {
        queue.stop(any.run().id(), user);
        stoppers.putIfAbsent(any.run().id(), user.equals(any.owner()) ? "" : user);
      } else if (choice == 10) {
        unfetched.stream().sorted().findFirst().ifPresent(unfetched::remove);
      } else {
        RunQueue successor = new RunQueue();
        for (QueuedRun run : queue.all()) {
          successor.restore(run, queue.submission(run.part()));
        }
        queue = successor;
      }
      assertThat(queue.all().stream().map(run -> run.part().runId()).toList())
          .isEqualTo(expected.stream().map(each -> each.run().id()).toList());
      for (QueuedRun run : queue.all()) {
        assertThat(Optional.of(run.stoppedBy()).filter(by -> run.isStopped()))
            .isEqualTo(Optional.ofNullable(stoppers.get(run.part().runId())));
      }
      assertThat(queue.active().stream().skip(1)).noneMatch(QueuedRun::isStopped);
    }
    assertThat(refusedForRoom).as("refusals by a full store").isPositive();
  }

  private static Submit submission(VirtualNetwork network, String id, String owner, boolean waits) {
    return new Submit(
        RUN.withId(id), true, network.actor(owner, event -> {}), owner, waits, List.of());
  }
}
