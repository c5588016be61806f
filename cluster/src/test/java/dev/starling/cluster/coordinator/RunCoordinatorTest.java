package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.run.ChurnEvent;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.RunEnd;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One scripted case of each kind of fault, on three nodes in virtual time. */
class RunCoordinatorTest {
  private final VirtualNodes cluster = new VirtualNodes(64, 3);
  private final VirtualNetwork network = cluster.network;
  private final VirtualNode first = cluster.members.get(0);
  private final VirtualNode second = cluster.members.get(1);

  @Test
  void shouldNotReplayTheChurnPlanAfterAFailover() {
    train(
        3, ChurnEvent.of(5, 1, ChurnEvent.Kind.LEAVE), ChurnEvent.of(10, 1, ChurnEvent.Kind.JOIN));
    cluster.kill(first);

    assertThat(cluster.awaitResult().test().get(1).updates()).isEqualTo(50);
  }

  @Test
  void shouldKeepTheModelAndTheSpeedOfALoneLearnerThroughARollingRestart() {
    train(1, ChurnEvent.speed(1, 0, 0.5));
    for (VirtualNode node : cluster.staying()) {
      node.askToLeave();
      network.run(5);
      cluster.join();
      network.run(3);
    }

    RunResult result = cluster.awaitResult();
    assertThat(result.membershipEvents().returns())
        .hasSize(3)
        .allMatch(back -> back.back().origin() == ModelOrigin.HANDED_OVER);
    assertThat(result.membershipEvents().departures())
        .extracting(NodeDeparture::node)
        .containsExactly("n1", "n2", "n3");
    assertThat(cluster.members.get(0).slots.get(0).speed).isEqualTo(0.5);
    assertThat(cluster.members.get(0).slots.get(0).hasAllSteps).isTrue();
    assertThat(first.warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        NodeState.class,
        ReporterMessage.Sync.class,
        CoordinatorMessage.NodeEnded.class,
        RunEvent.Finished.class
      })
  void shouldEndAlthoughAllMessagesOfOneKindAreLostForAWhile(Class<?> kind) {
    cluster.submit(VirtualNodes.describe(3, 10, 0, List.of()));
    network.run(5);
    network.drops = kind::isInstance;
    network.run(20);
    network.drops = message -> false;

    assertThat(cluster.awaitResult().test()).hasSize(3);
  }

  @Test
  void shouldNeitherUseNorAwaitAJoinerThatIsStillReadingEvenAfterAFailoverWhileEnding() {
    train(8);
    cluster.join().loadSeconds = 1e6;
    cluster.await(first::hasStopped);
    cluster.restartCoordinator();

    assertThat(cluster.awaitResult().test()).hasSize(8).allMatch(score -> score.updates() == 60);
  }

  @Test
  void shouldGiveAReadyJoinerItsShare() {
    train(8);
    cluster.join();
    network.run(5);

    assertThat(cluster.members).allMatch(node -> node.slots.size() == 2);
  }

  @Test
  void shouldSurviveAFailoverWhileLoading() {
    second.loadSeconds = 200;
    train(3);
    cluster.kill(first);

    assertThat(cluster.awaitResult().test()).hasSize(3);
  }

  @Test
  void shouldNotReviveAFinishedRunFromTheBackupOfANodeThatMissedItsEnd() {
    train(3);
    cluster.await(second::hasStopped);
    cluster.isolate(second, 6);
    cluster.awaitResult();
    cluster.kill(first);

    cluster.assertEndsOnce();
  }

  @Test
  void shouldStopTheRunThatItIsTakingOverAndNameTheLostNodeOnce() {
    train(3);
    cluster.kill(first);
    cluster.await(() -> !cluster.members.contains(first));
    cluster.request(new CoordinatorMessage.EndRun("run", ""));

    assertThat(cluster.awaitResult().end()).isEqualTo(RunEnd.STOPPED);
    assertThat(cluster.awaitResult().membershipEvents().missing())
        .hasSize(1)
        .noneMatch(LearnerLoss::isHandedOver);
    assertThat(cluster.events)
        .filteredOn(RunEvent.Departed.class::isInstance)
        .extracting(event -> ((RunEvent.Departed) event).text())
        .containsExactly("node n1 was lost; 1 learner affected");
  }

  @Test
  void shouldLetTheClientStopTheRunAtTheSuccessorOfItsCoordinator() {
    train(3);
    first.askToLeave();
    network.run(10);
    cluster.contact.tell(new CoordinatorMessage.EndRun("run", ""));

    assertThat(cluster.awaitResult().end()).isEqualTo(RunEnd.STOPPED);
  }

  @Test
  void shouldDismissAJoinerWithTooLittleSharedMemoryWithoutPublishingItsRoute() {
    first.route = new Route("n1", "127.0.0.1", "a", 1, 1, 42, 64L << 30);
    train(3);
    cluster.join().route = new Route("n4", "127.0.0.1", "b", 2, 1, 1, 49L << 20);
    cluster.join();
    network.run(10);
    cluster.restartCoordinator();

    assertThat(cluster.awaitResult().membershipEvents().departures())
        .extracting(NodeDeparture::cause)
        .containsExactly("failed");
    assertThat(first.everRouted).containsExactlyInAnyOrder("n1", "n2", "n3", "n5");
  }

  @Test
  void shouldPassOnTheClientsThatANodeNamesAlsoToASuccessor() {
    second.clients = List.of("a", "b", "c");
    train(3);
    cluster.restartCoordinator();
    network.run(1);
    List<ClusterStatus> answers = new ArrayList<>();
    cluster.request(new CoordinatorMessage.GetStatus(network.actor("client", answers::add)));
    network.run(1);

    assertThat(answers.get(0).clientOf(1)).contains("b");
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 4})
  void shouldLeaveTheShutdownToASuccessorDuringAndAfterTheRun(double seconds) {
    train(3);
    cluster.request(new CoordinatorMessage.StopNodes("", VirtualNodes.OWNER));
    network.run(seconds);
    cluster.restartCoordinator();
    List<Object> sent = recordMessages();
    network.run(20);

    assertThat(sent).filteredOn(new ReporterMessage.Leave(true)::equals).hasSize(3);
  }

  @Test
  void shouldNotShutDownAfterAFailoverWithoutARequest() {
    List<Object> sent = recordMessages();
    train(3);
    cluster.restartCoordinator();
    cluster.awaitResult();
    cluster.assertEndsOnce();

    assertThat(sent).noneMatch(ReporterMessage.Leave.class::isInstance);
  }

  @Test
  void shouldExchangeOneSyncWithoutTheDescriptionAndOneStatePerNodeAndSecond() {
    train(3);
    network.run(0.5);
    List<Object> sent = recordMessages();
    network.run(10);

    assertThat(sent)
        .filteredOn(message -> !(message instanceof RunEvent.Contact))
        .as("and one listing of its runs")
        .hasSize(120)
        .filteredOn(ReporterMessage.Sync.class::isInstance)
        .hasSize(30)
        .allMatch(sync -> ((ReporterMessage.Sync) sync).run().isEmpty());
  }

  @Test
  void shouldRestartALearnerWhoseNodeHearsOfItsLeaveOnlyWithItsJoin() {
    train(
        3, ChurnEvent.of(25, 1, ChurnEvent.Kind.LEAVE), ChurnEvent.of(26, 1, ChurnEvent.Kind.JOIN));
    network.drops = ReporterMessage.Sync.class::isInstance;
    network.run(10);
    network.drops = message -> false;
    network.run(3);

    assertThat(second.slots.get(1).updates).isBetween(1L, 3L);
  }

  @Test
  void shouldStartNoLearnerAfterTheStop() {
    train(3);
    first.rowSeconds = 45;
    cluster.kill(second);
    cluster.awaitResult();
    cluster.assertEndsOnce();

    assertThat(first.slots).containsOnlyKeys(0);
  }

  @Test
  void shouldIgnoreACoordinatorWhoseSuccessorHasWonATerm() {
    train(3);
    second.reporter.tell(new ReporterMessage.Recall(99, network.actor("successor", answer -> {})));
    network.run(1);
    cluster.request(new CoordinatorMessage.EndRun("run", ""));
    network.run(5);

    assertThat(cluster.members)
        .extracting(VirtualNode::hasStopped)
        .containsExactly(true, false, true);
  }

  @Test
  void shouldTellTheClientOnceOfEachOfTheFirstLearnersThatMayTakeNoPrivateStep() {
    train(20);
    for (int report = 0; report < 40; report++) {
      cluster.request(new CoordinatorMessage.StepsRefused("run", report / 2, "of a test"));
    }
    network.run(1);

    assertThat(cluster.notices()).hasSize(12).doesNotHaveDuplicates();
    assertThat(cluster.notices().get(11))
        .startsWith("learner 11 takes no further step of DP-SGD, because of a test")
        .endsWith("the nodes' logs name any others");
  }

  private List<Object> recordMessages() {
    List<Object> sent = new ArrayList<>();
    network.drops = message -> !sent.add(message);
    return sent;
  }

  /** Runs the first third of a run of 60 s. */
  private void train(int learners, ChurnEvent... churn) {
    cluster.submit(VirtualNodes.describe(learners, 0, 60, List.of(churn)));
    network.run(20);
  }
}
