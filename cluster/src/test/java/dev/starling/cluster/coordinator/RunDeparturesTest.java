package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.summary.NodeDeparture;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A new coordinator hears in any order that the former one's node has gone, and what time it is.
 */
class RunDeparturesTest {
  private static final Membership.Absence LEFT = Membership.Absence.UNSEEN.of("left");

  private final TestInbox<RunEvent> submitter = TestInbox.create();
  private final MembershipLog membershipLog = new MembershipLog(MembershipEvents.NONE);
  private final RunState run = emptyRun();
  private final RunClock clock = new RunClock(() -> 0);
  private final RunDepartures departures = new RunDepartures(run, membershipLog, clock);

  @BeforeEach
  void takeOverThreeLearnersOnOneNode() {
    RunState before = emptyRun();
    RunNode first = welcome(before, "first");
    for (int learner = 0; learner < before.size(); learner++) {
      before.learnerSlot(learner, first, 0);
    }
    RunBackup record = before.record();
    run.resume(record);
    departures.takeOver(record);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldTellOnceOfANodeThatLeftBeforeTheTimeWasKnown(boolean wasStillListed) {
    if (wasStillListed) {
      remove(welcome(run, "first"), LEFT);
    }
    tellTime(LEFT);

    assertThat(told()).containsExactly("node first left gracefully");
    assertThat(membershipLog.list().departures())
        .extracting(NodeDeparture::atSeconds)
        .containsExactly(wasStillListed ? Double.NaN : 5);
    assertThat(membershipLog.list().missing()).hasSize(3).allMatch(LearnerLoss::isHandedOver);
  }

  @Test
  void shouldTellOnceOfANodeThatLeftAfterTheTimeWasKnown() {
    RunNode first = welcome(run, "first");
    tellTime(LEFT);
    remove(first, LEFT);
    tellTime(LEFT);

    assertThat(told()).containsExactly("node first left gracefully");
  }

  @Test
  void shouldTellOnceOfALostNodeWithTheLearnersOfTheRecord() {
    remove(welcome(run, "first"), Membership.Absence.UNSEEN);
    tellTime(Membership.Absence.UNSEEN);

    assertThat(told()).containsExactly("node first was lost; 3 learners affected");
    assertThat(membershipLog.list().missing()).hasSize(3).noneMatch(LearnerLoss::isHandedOver);
  }

  @Test
  void shouldTellAtOnceOfANodeThatTheRecordLacks() {
    remove(welcome(run, "late"), LEFT);

    assertThat(told()).containsExactly("node late left gracefully");
  }

  @Test
  void shouldLeaveTheCauseToTheNextCoordinatorBeforeTheTimeIsKnown() {
    remove(welcome(run, "first"), LEFT.of("failed"));

    assertThat(run.record().membershipEvents().departures())
        .extracting(NodeDeparture::cause)
        .containsExactly("failed");
  }

  private RunState emptyRun() {
    return new RunState(
        TestRun.describe("kept", 3, 100),
        RunSecret.NONE,
        submitter.getRef(),
        membershipLog,
        MessageParts.NONE);
  }

  private static RunNode welcome(RunState to, String name) {
    Address address = new Address("akka", "starling", name, 25520);
    RunNode node = to.add(TestInbox.<ReporterMessage>create().getRef(), address).orElseThrow();
    node.named(name);
    return node;
  }

  private void remove(RunNode node, Membership.Absence absence) {
    departures.onGone(node, absence, clock.nowSeconds(), run.remove(node, clock.nowSeconds()));
  }

  private void tellTime(Membership.Absence absence) {
    clock.adopt(5_000_000_000L);
    departures.onTimeKnown(address -> absence);
  }

  private List<String> told() {
    return submitter.getAllReceived().stream()
        .map(event -> ((RunEvent.MembershipChange) event).text())
        .toList();
  }
}
