package dev.starling.cluster.messages;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.membership.MemberRig;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.NodeReport;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two nodes of one machine, and Akka's own remoting between them. */
class MessagePartsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int LEARNERS = 100_000;

  private final MemberRig here = new MemberRig();
  private final MemberRig there = new MemberRig();
  private final MessageParts parts = MessageParts.of(here.system());
  private final TestProbe<CoordinatorMessage> coordinator = TestProbe.create(there.system());
  private final TestProbe<CoordinatorMessage> plain = TestProbe.create(there.system());

  @AfterEach
  void end() {
    here.close();
    there.close();
  }

  @Test
  void shouldBringWholeWhatIsLargerThanAkkaTakes() {
    ActorRef<CoordinatorMessage> joining =
        fromHere(
            there
                .system()
                .systemActorOf(
                    WholeMessages.joined(
                        Behaviors.<CoordinatorMessage>receiveMessage(message -> {
                          coordinator.getRef().tell(message);
                          return Behaviors.same();
                        })),
                    "joining",
                    Props.empty()));
    CoordinatorMessage.NodeEnded large = ended(LEARNERS);
    CoordinatorMessage small = new CoordinatorMessage.Scoring("run", "node", 7);

    parts.tell(joining, large, LEARNERS);
    parts.tell(joining, small, LEARNERS);
    parts.tell(fromHere(plain.getRef()), small, LEARNERS);

    assertThat(coordinator.receiveMessage(TIMEOUT))
        .isInstanceOfSatisfying(
            CoordinatorMessage.NodeEnded.class,
            told -> {
              assertThat(told.validation()).isEqualTo(large.validation());
              assertThat(told.test()).isEqualTo(large.test());
            });
    assertThat(coordinator.receiveMessage(TIMEOUT)).as("after the larger one").isEqualTo(small);
    assertThat(plain.receiveMessage(TIMEOUT)).as("to one that joins nothing").isEqualTo(small);
  }

  private <M> ActorRef<M> fromHere(ActorRef<M> other) {
    return ActorRefResolver.get(here.system())
        .resolveActorRef(ActorRefResolver.get(there.system()).toSerializationFormat(other));
  }

  private static CoordinatorMessage.NodeEnded ended(int learners) {
    List<LearnerScore> scores =
        IntStream.range(0, learners)
            .mapToObj(learner -> new LearnerScore(learner, learner + 1L, 0.5, 0.25, false))
            .toList();
    NodeReport report =
        NodeReport.builder(
                "run",
                "node",
                CounterSnapshot.ofLanes(1, CounterTotals.none(), false),
                new LearnerGauges(learners, learners, 0, 1, learners, 0, 0, AchievedGossip.NONE))
            .isSteady(true)
            .burnInOver(true)
            .laneBusy(new double[1])
            .build();
    return new CoordinatorMessage.NodeEnded(report, scores, scores, ConsensusMoments.NONE);
  }
}
