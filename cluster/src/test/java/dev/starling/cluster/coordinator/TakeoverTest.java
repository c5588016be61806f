package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.summary.NodeDeparture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new coordinator takes over three learners, which were all on its predecessor's node. */
class TakeoverTest {
  private static final Membership.Absence LEFT = Membership.Absence.UNSEEN.of("left");

  private final TestInbox<RunEvent> submitter = TestInbox.create();
  private final RunState run = emptyRun();

  @Test
  void shouldTellOnceOfANodeThatHasLeft() {
    MembershipEvents events = takeOver(LEFT);

    assertThat(told()).containsExactly("node first left gracefully");
    assertThat(events.departures()).extracting(NodeDeparture::atSeconds).containsExactly(5.0);
    assertThat(events.missing()).hasSize(3).allMatch(LearnerLoss::isHandedOver);
  }

  @Test
  void shouldNotTellOfALeavingNodeBeforeItsRemoval() {
    welcome(run);

    assertThat(takeOver(LEFT).missing()).hasSize(3).allMatch(LearnerLoss::isHandedOver);
    assertThat(told()).isEmpty();
  }

  @Test
  void shouldTellOnceOfALostNodeWithTheLearnersOfTheBackup() {
    assertThat(takeOver(Membership.Absence.UNSEEN).missing())
        .hasSize(3)
        .noneMatch(LearnerLoss::isHandedOver);
    assertThat(told()).containsExactly("node first was lost; 3 learners affected");
  }

  @Test
  void shouldTellOnceOfANodeThatTheBackupLacks() {
    VirtualNodes cluster = new VirtualNodes(64, 1);
    cluster.submit(VirtualNodes.describe(3, 0, 60, List.of()));
    cluster.network.run(5);
    cluster.restartCoordinator();
    VirtualNode late = cluster.join();
    cluster.await(late::knowsRun);
    cluster.kill(late);
    cluster.awaitResult();

    assertThat(cluster.notices()).singleElement().asString().contains("n2", "was lost");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheLearnersOfALiveNodeThatIsListedLate(boolean hasPaused) {
    VirtualNodes cluster = new VirtualNodes(64, 2);
    cluster.submit(VirtualNodes.describe(4, 0, 120, List.of()));
    cluster.network.run(40);
    if (hasPaused) {
      cluster.reportUnreachable(cluster.members.get(1));
    }
    cluster.restartCoordinatorWithout(cluster.members.get(1), 20);
    MembershipEvents events = cluster.awaitResult().membershipEvents();

    assertThat(events.departures()).isEmpty();
    assertThat(events.returns()).isEmpty();
  }

  @Test
  void shouldTakeOverAtOnceAfterAnObservedRemoval() {
    VirtualNodes cluster = new VirtualNodes(64, 2);
    cluster.submit(VirtualNodes.describe(4, 0, 120, List.of()));
    cluster.network.run(40);
    VirtualNode first = cluster.members.get(0);
    cluster.kill(first);
    cluster.await(() -> !cluster.members.contains(first));
    cluster.network.run(1);

    assertThat(cluster.notices()).contains("node n1 was lost; 2 learners affected");
  }

  @Test
  void shouldGiveUpOnAnUnlistedNodeWhoseRemovalWasNotObserved() {
    VirtualNodes cluster = new VirtualNodes(64, 2);
    cluster.submit(VirtualNodes.describe(4, 0, 120, List.of()));
    cluster.network.run(40);
    cluster.restartCoordinatorAfterUnobservedRemoval(cluster.members.get(1));
    RunResult result = cluster.awaitResult();

    assertThat(result.membershipEvents().departures()).hasSize(1);
    assertThat(result.test()).hasSize(4);
  }

  /** Returns the events that the next backup passes on. */
  private MembershipEvents takeOver(Membership.Absence absence) {
    RunState before = emptyRun();
    RunNode first = welcome(before);
    for (int learner = 0; learner < before.size(); learner++) {
      before.learnerSlot(learner, first, 0);
    }
    RunBackup backup = before.record(0);
    run.resume(backup);
    RunClock clock = new RunClock(() -> 0);
    clock.start(5);
    Takeover takeover = new Takeover(run, backup, clock);
    takeover.findLearners(new LearnerMoves(run, clock, () -> {}));
    takeover.logDepartures(address -> absence);
    return run.record(clock.elapsedNs()).membershipEvents();
  }

  private RunState emptyRun() {
    return new RunState(
        TestRun.describe("kept", 3, 100),
        RunSecret.NONE,
        submitter.getRef(),
        new MembershipLog(MembershipEvents.NONE),
        MessageParts.NONE);
  }

  private static RunNode welcome(RunState to) {
    RunNode node =
        to.add(TestInbox.<ReporterMessage>create().getRef(), VirtualNetwork.addressOf("first"))
            .orElseThrow();
    node.named("first");
    return node;
  }

  private List<String> told() {
    return submitter.getAllReceived().stream()
        .map(event -> ((RunEvent.MembershipChange) event).text())
        .toList();
  }
}
