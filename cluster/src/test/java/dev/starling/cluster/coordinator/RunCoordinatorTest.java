package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import com.typesafe.config.ConfigFactory;
import dev.starling.actor.LearnerEvent;
import dev.starling.actor.LearnerMessage;
import dev.starling.actor.StateSource;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.membership.TestMember;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.placement.LearnerPlacement;
import dev.starling.cluster.placement.RestingAllocation;
import dev.starling.cluster.placement.SparingAllocation;
import dev.starling.cluster.reporter.NodeReporter;
import dev.starling.cluster.seal.RunSecret;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator starts a run, or takes one over from a coordinator that was lost. */
class RunCoordinatorTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final RunSecret SECRET = RunSecret.draw();

  @Test
  void shouldEndTheRunThatItIsAboutToGoOnWithAndTellWhoIsMissing() {
    try (TestMember member = new TestMember(ConfigFactory.empty()).form()) {
      TestProbe<ReporterMessage> reporter = TestProbe.create(member.system);
      TestProbe<RunEvent> submitter = TestProbe.create(member.system);
      ActorRef<CoordinatorMessage> coordinator = coordinatorOn(member);

      // It knows of no node yet, and thus of no run.
      coordinator.tell(new CoordinatorMessage.EndRun("kept"));
      member.system.receptionist().tell(Receptionist.register(NodeReporter.KEY, reporter.getRef()));
      ReporterMessage.Recall recall = (ReporterMessage.Recall) reporter.receiveMessage(TIMEOUT);
      recall
          .coordinator()
          .tell(
              new CoordinatorMessage.Recalled(
                  reporter.getRef(),
                  new ReporterMessage.Remember(List.of(onALostNode(submitter.getRef())), false)));

      ReporterMessage told = reporter.receiveMessage(TIMEOUT);
      assertThat(told)
          .isInstanceOfSatisfying(
              ReporterMessage.Prepare.class,
              prepare -> assertThat(prepare.secret()).isEqualTo(SECRET));
      while (!(told instanceof ReporterMessage.Stop)) {
        told = reporter.receiveMessage(TIMEOUT);
      }
      assertThat(told).isEqualTo(new ReporterMessage.Stop("kept"));
      coordinator.tell(
          new CoordinatorMessage.NodePrepared(
              "kept",
              Route.local("here", "127.0.0.1", 1, 1),
              reporter.getRef(),
              Duration.ofSeconds(5).toNanos(),
              NodeStrength.UNKNOWN,
              List.of()));
      assertThat(submitter.receiveMessage(TIMEOUT))
          .isInstanceOfSatisfying(
              RunEvent.Departed.class, gone -> assertThat(gone.node().node()).isEqualTo("lost"));
    }
  }

  @Test
  void shouldDismissAJoinerWithTooLittleSharedMemoryWithoutPublishingItsRoute() {
    try (TestMember member = new TestMember(ConfigFactory.empty()).form()) {
      TestProbe<ReporterMessage> running = TestProbe.create(member.system);
      TestProbe<RunEvent> submitter = TestProbe.create(member.system);
      ActorRef<CoordinatorMessage> coordinator = coordinatorOn(member);
      member.system.receptionist().tell(Receptionist.register(NodeReporter.KEY, running.getRef()));
      next(running, ReporterMessage.Recall.class)
          .coordinator()
          .tell(
              new CoordinatorMessage.Recalled(
                  running.getRef(),
                  new ReporterMessage.Remember(List.of(onALostNode(submitter.getRef())), false)));
      Route large = new Route("large", "127.0.0.1", "a", 1, 1, 42, 64L << 30);
      prepare(coordinator, running, large, Duration.ofSeconds(5).toNanos());

      // 1 + 2 * 42 logs of 196 KiB exceed the 16 MiB that the driver's own files leave.
      TestProbe<ReporterMessage> small = TestProbe.create(member.system);
      member.system.receptionist().tell(Receptionist.register(NodeReporter.KEY, small.getRef()));
      prepare(coordinator, small, new Route("small", "127.0.0.1", "b", 2, 1, 1, 64L << 20), -1);
      assertThat(next(small, ReporterMessage.Leave.class))
          .isEqualTo(new ReporterMessage.Leave(false));

      TestProbe<ReporterMessage> fitting = TestProbe.create(member.system);
      member.system.receptionist().tell(Receptionist.register(NodeReporter.KEY, fitting.getRef()));
      Route enough = new Route("fitting", "127.0.0.1", "c", 3, 1, 1, 65L << 20);
      prepare(coordinator, fitting, enough, -1);
      List<Route> published;
      do {
        published = next(running, ReporterMessage.Connect.class).routes();
        assertThat(published).isSubsetOf(large, enough);
      } while (!published.contains(enough));
    }
  }

  @Test
  void shouldPassOnTheSitesThatANodeNames() {
    try (TestMember member = new TestMember(ConfigFactory.empty()).form()) {
      TestProbe<ReporterMessage> node = TestProbe.create(member.system);
      TestProbe<RunEvent> submitter = TestProbe.create(member.system);
      TestProbe<ClusterStatus> status = TestProbe.create(member.system);
      ActorRef<CoordinatorMessage> coordinator = coordinatorOn(member);
      member.system.receptionist().tell(Receptionist.register(NodeReporter.KEY, node.getRef()));
      next(node, ReporterMessage.Recall.class)
          .coordinator()
          .tell(
              new CoordinatorMessage.Recalled(
                  node.getRef(),
                  new ReporterMessage.Remember(List.of(onALostNode(submitter.getRef())), false)));
      next(node, ReporterMessage.Prepare.class);

      coordinator.tell(new CoordinatorMessage.SitesNamed("kept", List.of("a", "b", "c")));
      coordinator.tell(new CoordinatorMessage.GetStatus(status.getRef()));

      assertThat(status.receiveMessage(TIMEOUT).siteOf(1)).contains("b");
    }
  }

  @ParameterizedTest(name = "after {0} of 2 learners have started")
  @ValueSource(ints = {1, 2})
  void shouldRestartALearnerWhoseShardMovesBeforeTheClocksStart(int startedBefore) {
    try (StartingRun run = new StartingRun()) {
      for (int learner = 0; learner < 2; learner++) {
        run.confirm(learner, "a");
        if (learner + 1 == startedBefore) {
          run.events.tell(new LearnerEvent.Left("kept", 0, "a", 0));
        }
      }
      run.awaitStartOf(0);
      run.confirm(0, "b");

      run.assertBeginsWith(List.of("b", "a"), "a", "b");
    }
  }

  @Test
  void shouldSendThePlacementAgainIfALearnerConfirmsAnotherNodeWhileConnecting() {
    try (StartingRun run = new StartingRun()) {
      run.confirm(0, "a");
      run.confirm(1, "a");
      run.confirm(1, "b");

      run.assertBeginsWith(List.of("a", "b"), "a", "b");
    }
  }

  @Test
  void shouldRestartTheLearnersOfANodeThatIsLostWhileConnecting() {
    try (StartingRun run = new StartingRun()) {
      run.confirm(0, "a");
      run.confirm(1, "b");
      next(run.nodes.get("a"), ReporterMessage.Connect.class);
      run.coordinator.tell(new CoordinatorMessage.NodeConnected("kept", "a"));

      run.nodes.remove("b").stop();
      run.awaitStartOf(1);
      run.confirm(1, "a");

      run.assertBeginsWith(List.of("a", "a"), "a");
    }
  }

  @Test
  void shouldConnectANodeThatJoinsWhileConnecting() {
    try (StartingRun run = new StartingRun()) {
      run.confirm(0, "a");
      run.confirm(1, "b");
      next(run.nodes.get("a"), ReporterMessage.Connect.class);

      TestProbe<ReporterMessage> joiner = run.register("c");
      next(joiner, ReporterMessage.Prepare.class);
      // Until it has reported its route, the coordinator knows the node by its address.
      String address = NodeAddress.text(run.member.system.address());
      run.coordinator.tell(new CoordinatorMessage.NodeConnected("kept", address));
      run.coordinator.tell(prepared(joiner, StartingRun.routeOf("c"), -1));

      run.assertBeginsWith(List.of("a", "b"), "a", "b", "c");
    }
  }

  /** A run on the prepared nodes a and b, whose two learners have been told to start. */
  private static final class StartingRun implements AutoCloseable {
    final TestMember member = new TestMember(ConfigFactory.empty()).form();
    final TestProbe<ShardingEnvelope<LearnerMessage>> learners = TestProbe.create(member.system);
    final ActorRef<CoordinatorMessage> coordinator = coordinatorOn(member, learners);
    final Map<String, TestProbe<ReporterMessage>> nodes = new LinkedHashMap<>();
    final ActorRef<LearnerEvent> events;

    StartingRun() {
      TestProbe<ReporterMessage> first = register("a");
      next(first, ReporterMessage.Recall.class)
          .coordinator()
          .tell(new CoordinatorMessage.Recalled(first.getRef(), ReporterMessage.Remember.NOTHING));
      ActorRef<RunEvent> submitter = TestProbe.<RunEvent>create(member.system).getRef();
      coordinator.tell(
          new CoordinatorMessage.Submit(TestRun.describe("kept", 2, 100), false, submitter));
      prepare(coordinator, register("b"), routeOf("b"), -1);
      prepare(coordinator, first, routeOf("a"), -1);
      events = awaitStartOf(1).replyTo();
    }

    static Route routeOf(String node) {
      return Route.local(node, "127.0.0.1", node.charAt(0), 1);
    }

    TestProbe<ReporterMessage> register(String name) {
      TestProbe<ReporterMessage> node = TestProbe.create(member.system);
      nodes.put(name, node);
      member.system.receptionist().tell(Receptionist.register(NodeReporter.KEY, node.getRef()));
      return node;
    }

    LearnerMessage.Start awaitStartOf(int learner) {
      ShardingEnvelope<LearnerMessage> sent;
      do {
        sent = learners.receiveMessage(TIMEOUT);
      } while (!sent.entityId().equals(String.valueOf(learner)));
      return (LearnerMessage.Start) sent.message();
    }

    void confirm(int learner, String node) {
      events.tell(new LearnerEvent.Started("kept", learner, node, 0, StateSource.NEW, 0));
    }

    /** Each node must receive these routes and this placement before its clocks start. */
    void assertBeginsWith(List<String> nodeByLearner, String... routes) {
      nodes.forEach(
          (name, node) -> {
            ReporterMessage.Connect connect;
            do {
              ReporterMessage message = node.receiveMessage(TIMEOUT);
              assertThat(message).isNotInstanceOf(ReporterMessage.Begin.class);
              connect = message instanceof ReporterMessage.Connect sent ? sent : null;
            } while (connect == null || !describes(connect, nodeByLearner, Set.of(routes)));
            coordinator.tell(new CoordinatorMessage.NodeConnected("kept", name));
          });
      nodes.values().forEach(node -> next(node, ReporterMessage.Begin.class));
    }

    private static boolean describes(
        ReporterMessage.Connect connect, List<String> nodeByLearner, Set<String> routes) {
      List<String> names = connect.routes().stream().map(Route::node).toList();
      return Set.copyOf(names).equals(routes)
          && Arrays.stream(connect.nodeByLearner())
              .mapToObj(names::get)
              .toList()
              .equals(nodeByLearner);
    }

    @Override
    public void close() {
      member.close();
    }
  }

  private static void prepare(
      ActorRef<CoordinatorMessage> coordinator,
      TestProbe<ReporterMessage> node,
      Route route,
      long elapsedNs) {
    next(node, ReporterMessage.Prepare.class);
    coordinator.tell(prepared(node, route, elapsedNs));
  }

  private static CoordinatorMessage prepared(
      TestProbe<ReporterMessage> node, Route route, long elapsedNs) {
    return new CoordinatorMessage.NodePrepared(
        "kept", route, node.getRef(), elapsedNs, NodeStrength.UNKNOWN, List.of());
  }

  /** Skips messages of other types. */
  private static <T> T next(TestProbe<ReporterMessage> node, Class<T> type) {
    ReporterMessage message = node.receiveMessage(TIMEOUT);
    while (!type.isInstance(message)) {
      message = node.receiveMessage(TIMEOUT);
    }
    return type.cast(message);
  }

  /** A run of three learners on a node that is not there any more. */
  private static RunBackup onALostNode(ActorRef<RunEvent> submitter) {
    RunState run =
        new RunState(
            TestRun.describe("kept", 3, 100),
            SECRET,
            submitter,
            new MembershipLog(MembershipEvents.NONE),
            MessageParts.NONE);
    RunNode node =
        run.add(
                TestInbox.<ReporterMessage>create().getRef(),
                new Address("akka", "starling", "198.18.0.9", 25520))
            .orElseThrow();
    node.prepared(Route.local("lost", "198.18.0.9", 1, 1));
    for (int learner = 0; learner < run.size(); learner++) {
      run.learnerSlot(learner, node, 0);
    }
    return run.record();
  }

  private static ActorRef<CoordinatorMessage> coordinatorOn(TestMember member) {
    return coordinatorOn(member, TestProbe.create(member.system));
  }

  private static ActorRef<CoordinatorMessage> coordinatorOn(
      TestMember member, TestProbe<ShardingEnvelope<LearnerMessage>> learners) {
    RestingAllocation allocation =
        new RestingAllocation(
            ClusterSharding.get(member.system)
                .defaultShardAllocationStrategy(ClusterShardingSettings.create(member.system)),
            SystemNanoClock.INSTANCE);
    return member.system.systemActorOf(
        RunCoordinator.create(
            new LearnerPlacement(
                learners.getRef(),
                learners.getRef(),
                learners.getRef(),
                List.of(allocation),
                new SparingAllocation(allocation, member.system.address()),
                new SparingAllocation(allocation, member.system.address())),
            new Membership(SystemNanoClock.INSTANCE),
            SystemNanoClock.INSTANCE),
        "coordinator",
        Props.empty());
  }
}
