package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.LearnerScore;
import dev.starling.run.AnnealVote;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The placement and the moves of four learners on two nodes, in virtual time. */
class LearnerMovesTest {
  private static final NodeStrength FAST = new NodeStrength(1, 100, 0);
  private static final NodeStrength SLOW = new NodeStrength(1, 1, 0);

  private final VirtualNodes cluster = new VirtualNodes(64, 2);
  private final VirtualNetwork network = cluster.network;
  private final VirtualNode first = cluster.members.get(0);
  private final VirtualNode second = cluster.members.get(1);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPlaceAnewTheLearnersOfANodeThatLeavesBeforeTheClocksStart(boolean isConnecting) {
    submit("run");
    cluster.await(() -> isConnecting ? second.isConnecting() : !second.slots.isEmpty());
    second.askToLeave();

    assertThat(cluster.awaitResult().test()).hasSize(4);
    assertThat(first.firstPlacement).containsOnly("n1");
  }

  @Test
  void shouldRestartTheLearnersOfANodeThatIsLostWhileConnecting() {
    submit("run");
    cluster.await(second::isConnecting);
    cluster.kill(second);

    assertThat(cluster.awaitResult().test()).hasSize(4);
    assertThat(first.firstPlacement).containsOnly("n1");
  }

  @Test
  void shouldPlaceRoundRobinAndConnectANodeThatJoinsWhileConnecting() {
    submit("run");
    cluster.await(second::isConnecting);
    VirtualNode joiner = cluster.join();
    cluster.await(() -> joiner.isRunning);

    assertThat(cluster.members)
        .allSatisfy(node -> {
          assertThat(node.everRouted).containsOnly("n1", "n2", "n3");
          assertThat(node.firstPlacement).containsExactly("n1", "n2", "n1", "n2");
        });
  }

  @Test
  void shouldChooseTheSlowNodesAnewForEachRun() {
    assertThat(sharesWith("a", FAST, SLOW)).containsExactly(4, 0);
    assertThat(sharesWith("b", SLOW, FAST)).containsExactly(0, 4);
    assertThat(sharesWith("c", FAST, FAST)).containsExactly(2, 2);
  }

  @Test
  void shouldSpareASlowNodeAfterAFailoverUntilNoOtherIsLeft() {
    first.strength = SLOW;
    second.strength = FAST;
    train();
    cluster.restartCoordinator();
    network.run(10);
    assertThat(cluster.shares()).containsExactly(0, 4);

    second.askToLeave();
    network.run(10);
    assertThat(cluster.shares()).containsExactly(4);
  }

  @Test
  void shouldMoveNoModelBetweenTheEndOfARunAndTheNextRun() {
    train();
    cluster.await(first::hasStopped);
    cluster.join();
    cluster.assertEndsOnce();
    assertThat(cluster.shares()).containsExactly(2, 2, 0);

    assertThat(sharesWith("next", FAST, FAST)).containsExactly(2, 1, 1);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        NodeState.class,
        ReporterMessage.Sync.class,
        ReporterMessage.ReadState.class,
        ReporterMessage.StatePart.class,
        CoordinatorMessage.Resumed.class
      })
  void shouldCompleteAMoveAlthoughAllMessagesOfOneKindAreLostForAWhile(Class<?> kind) {
    train();
    second.askToLeave();
    cluster.await(() -> !second.everSaved.isEmpty());
    network.drops = kind::isInstance;
    network.run(10);
    network.drops = message -> false;

    assertThat(cluster.awaitResult().membershipEvents().returns())
        .hasSize(2)
        .allMatch(each -> each.back().origin() == ModelOrigin.HANDED_OVER);
  }

  @Test
  void shouldWarnOnTheNodeAndAtTheSubmitterOfAHandOverThatTimesOut() {
    train();
    network.drops = ReporterMessage.StatePart.class::isInstance;
    second.askToLeave();

    assertThat(cluster.awaitResult().test()).hasSize(4);
    assertThat(second.warnings)
        .singleElement()
        .asString()
        .startsWith("no other node has taken over 2 of this node's learners within 40 s");
    assertThat(cluster.notices())
        .containsOnlyOnce(
            "node n2 could not hand over the state of all its learners: learner 1 restarts from a peer's model");
  }

  @Test
  void shouldWithholdThePrivacyBudgetFromAStateThatIsStartedASecondTime() {
    train();
    VirtualNode joiner = cluster.join();
    cluster.await(() -> !joiner.slots.isEmpty());
    assertThat(joiner.slots.get(2).hasAllSteps).isTrue();
    cluster.kill(joiner);
    cluster.awaitResult();

    assertThat(first.slots.get(2).hasAllSteps).isFalse();
  }

  @Test
  void shouldNameTheCauseIfTheLearnersOfALostNodeDoNotFitOnTheOther() {
    train();
    second.maxLearners = 2;
    cluster.kill(first);

    assertThat(cluster.awaitEnd())
        .isEqualTo(new RunEvent.Failed("node n2: too little heap", FaultKind.HEAP));
  }

  @Test
  void shouldDismissAJoinerOnWhichItsLearnersDoNotFitBeforeAnyOfThemStops() {
    train();
    cluster.join().maxLearners = 0;

    assertThat(cluster.awaitResult().test()).hasSize(4).allMatch(score -> score.updates() == 60);
    assertThat(cluster.shares()).containsExactly(2, 2);
  }

  @Test
  void shouldLeaveALearnerWhereItIsIfABalancingMoveDoesNotFit() {
    cluster.submit(VirtualNodes.describe(6, 0, 60, List.of()));
    network.run(5);
    VirtualNode joiner = cluster.join();
    joiner.maxLearners = 1;

    assertThat(cluster.awaitResult().test()).hasSize(6).allMatch(score -> score.updates() == 60);
    assertThat(cluster.shares()).containsExactlyInAnyOrder(3, 2, 1);
    assertThat(joiner.rowRequests).as("no refused move is repeated").isEqualTo(2);
    assertThat(cluster.notices())
        .containsOnlyOnce(
            "node n3 has too little heap for the rows of further learners, so the load stays unbalanced");
  }

  @Test
  void shouldNameTheCauseIfTheLearnersOfALeavingNodeDoNotFitOnTheOther() {
    train();
    second.maxLearners = 2;
    first.askToLeave();

    assertThat(cluster.awaitEnd())
        .isEqualTo(new RunEvent.Failed("node n2: too little heap", FaultKind.HEAP));
  }

  @Test
  void shouldIgnoreTheUpdatesThatARemovedNodeReports() {
    train();
    cluster.kill(second);
    network.run(15);
    List<LearnerScore> late = List.of(new LearnerScore(3, 1_000, 1, 1, false));
    cluster.request(new CoordinatorMessage.Scored("run", "n2", late, 1, ConsensusMoments.NONE));
    cluster.join();

    assertThat(cluster.awaitResult().membershipEvents().returns())
        .filteredOn(each -> each.lost().learner() == 3)
        .hasSize(2)
        .allMatch(each -> each.lost().updates() < 60);
  }

  @Test
  void shouldGiveTheAnnealToANodeThatJoinsUnderANewCoordinator() {
    Anneal anneal = new Anneal(300, 400);
    train();
    cluster.request(new CoordinatorMessage.Voted("run", "n1", new AnnealVote(0, anneal, false)));
    cluster.request(new CoordinatorMessage.Voted("run", "n2", new AnnealVote(1, anneal, false)));
    cluster.await(() -> second.anneal.isPresent());

    cluster.kill(first);
    network.run(15);
    VirtualNode joiner = cluster.join();
    cluster.await(() -> joiner.isRunning);

    assertThat(joiner.anneal).isEqualTo(anneal);
  }

  private List<Integer> sharesWith(String runId, NodeStrength ofFirst, NodeStrength ofSecond) {
    first.strength = ofFirst;
    second.strength = ofSecond;
    submit(runId);
    cluster.awaitResult();
    return cluster.shares();
  }

  private void train() {
    submit("run");
    network.run(5);
  }

  private void submit(String runId) {
    cluster.submit(VirtualNodes.describe(4, 0, 60, List.of()).with().id(runId).build());
  }
}
