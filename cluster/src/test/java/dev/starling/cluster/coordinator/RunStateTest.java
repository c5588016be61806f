package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.NodeReport;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunStateTest {
  private final MembershipLog membershipLog = new MembershipLog(MembershipEvents.NONE);
  private final RunState run =
      new RunState(
          TestRun.describe("kept", 3, 100),
          RunSecret.NONE,
          TestInbox.<RunEvent>create().getRef(),
          membershipLog,
          MessageParts.NONE);
  private final TestInbox<ReporterMessage> inbox = TestInbox.create("first");
  private final RunNode first = node(run, inbox, 1);
  private final RunNode second = node("second", 2);
  private long states;

  @BeforeEach
  void begin() {
    assertThat(run.advance()).isTrue();
    run.learnerSlot(0, first, 0);
    run.learnerSlot(1, first, 0);
    run.learnerSlot(2, second, 0);
    assertThat(run.advance()).isTrue();
    first.reach(RunNode.State.CONNECTED);
    second.reach(RunNode.State.CONNECTED);
    assertThat(run.advance()).isTrue();
    assertThat(run.isRunning()).isTrue();
  }

  @Test
  void shouldNotEndBeforeALearnerHasMadeItsUpdatesWhereItHasMovedTo() {
    run.handOver(1, 5);
    run.learnerSlot(1, second, 5.1);
    assertThat(finish(second, 2)).as("told before it knew of learner 1").isFalse();
    assertThat(finish(first, 0, 1)).as("1 lives there no more").isFalse();
    assertThat(finish(second, 1, 2)).isTrue();
  }

  @Test
  void shouldRememberWhatALearnerWasWhenItsNodeIsLost() {
    run.learnerSlots().noteScore(2, 40, 0.75, 6);
    run.learnerSlots().noteScore(2, 41, Double.NaN, 7);
    run.remove(second, 8);
    assertThat(membershipLog.list().missing())
        .containsExactly(new LearnerLoss(2, "second", false, 0, 41, 0.75, 6, 8));
    RunBackup record = run.record(0);
    assertThat(record.membershipEvents().missing()).hasSize(1);
    assertThat(record.accuracies()[2]).isEqualTo(0.75f);
  }

  @Test
  void shouldRememberAsWhoALearnerLivedAlsoAfterTwoChangesOfCoordinator() {
    for (int life = 1; life <= 4; life++) {
      run.release(2, life);
      run.learnerSlot(2, second, life);
    }
    run.learnerSlots().noteLife(2, 4);
    RunState next = follow(follow(run));
    assertThat(next.churn().incarnations()[2]).as("never again as who it was").isGreaterThan(4);
    RunNode home = node(next, "third", 3);
    next.learnerSlot(2, home, 7);
    next.remove(home, 8);
    assertThat(membershipLog.list().missing())
        .extracting(LearnerLoss::learner, LearnerLoss::incarnation)
        .containsExactly(tuple(2, 4));
    RunBackup record = run.record(0);
    assertThat(List.of(record.loss(2, false, 9)))
        .extracting(LearnerLoss::learner, LearnerLoss::incarnation)
        .contains(tuple(2, 4));
  }

  @Test
  void shouldNotTakeTheRestForTheSlowestWhileALearnerIsLost() {
    run.learnerSlots().noteUpdates(2, 32);
    run.report(first, report("first", 2, 85));
    run.report(second, report("second", 1, 32));
    assertThat(run.progress().updatesMin()).isEqualTo(32);
    run.remove(second, 8);
    assertThat(run.progress().updatesMin()).as("learner 2 is lost").isEqualTo(32);
    run.learnerSlot(2, first, 9);
    run.report(first, report("first", 2, 88));
    assertThat(run.progress().updatesMin()).as("told before it had its slot").isEqualTo(32);
    run.report(first, report("first", 3, 34));
    assertThat(run.progress().updatesMin()).isEqualTo(34);
  }

  @Test
  void shouldTellANodeThatIsSilentForLongerThanItShouldBe() {
    first.heard(TimeUnit.SECONDS.toNanos(10));
    assertThat(first.silentSeconds(TimeUnit.SECONDS.toNanos(20), 0.25))
        .as("its clocks do not run yet")
        .isZero();
    first.reach(RunNode.State.RUNNING);
    second.reach(RunNode.State.RUNNING);
    assertThat(first.silentSeconds(TimeUnit.SECONDS.toNanos(13), 0.25)).isZero();
    assertThat(first.silentSeconds(TimeUnit.SECONDS.toNanos(14), 0.25)).isEqualTo(4);
    assertThat(first.silentSeconds(TimeUnit.SECONDS.toNanos(14), 2)).as("slow reports").isZero();
    assertThat(second.silentSeconds(TimeUnit.SECONDS.toNanos(99), 0.25))
        .as("never heard by this coordinator")
        .isZero();
  }

  /** The run as the coordinator that follows has it. */
  private RunState follow(RunState before) {
    RunState next =
        new RunState(
            before.description(),
            before.secret(),
            TestInbox.<RunEvent>create().getRef(),
            membershipLog,
            MessageParts.NONE);
    next.resume(before.record(0));
    return next;
  }

  private RunNode node(String name, int port) {
    return node(run, name, port);
  }

  private static RunNode node(RunState run, String name, int port) {
    return node(run, TestInbox.create(name), port);
  }

  private static RunNode node(RunState run, TestInbox<ReporterMessage> inbox, int port) {
    String name = inbox.getRef().path().name();
    RunNode node =
        run.add(inbox.getRef(), new Address("akka", "starling", "127.0.0.1", port)).orElseThrow();
    node.prepared(Route.local(name, "127.0.0.1", port, 1));
    return node;
  }

  private static NodeReport report(String node, int learners, long updatesMin) {
    return NodeReport.builder(
            "kept",
            node,
            CounterSnapshot.ofLanes(1, CounterTotals.none(), false),
            new LearnerGauges(
                learners, learners, 0, updatesMin, updatesMin, 0, 0, AchievedGossip.NONE))
        .isSteady(true)
        .burnInOver(true)
        .laneBusy(new double[1])
        .build();
  }

  private boolean finish(RunNode node, int... learners) {
    List<NodeState.Held> held =
        Arrays.stream(learners)
            .mapToObj(id -> new NodeState.Held(id, 0, NodeState.Status.FINISHED, 100))
            .toList();
    node.accept(
        new NodeState(
            node.reporter(),
            node.name(),
            ++states,
            1,
            1,
            -1,
            List.of(),
            List.of(),
            0,
            true,
            false,
            false,
            held));
    return run.haveAllFinished(state -> true);
  }
}
