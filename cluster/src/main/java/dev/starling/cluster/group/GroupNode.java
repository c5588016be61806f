package dev.starling.cluster.group;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.SharedDriver;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.cluster.client.NodeGate;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.joining.BuildGreeter;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.GroupMessage;
import dev.starling.cluster.messages.GroupMessage.Identity;
import dev.starling.cluster.messages.GroupMessage.Secret;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.seal.CipherWarmUp;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsEngineProvider;
import dev.starling.cluster.tls.TlsIdentity;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.cluster.tls.Token;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.platform.Daemons;
import dev.starling.random.RandomStream;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The node of one member of a group: an actor system for heartbeats, a data plane, and one lane.
 * The members of a machine share a media driver, whose process removes its files after the last of
 * them has ended, however that happens. Thread-safe.
 */
public final class GroupNode implements AutoCloseable {
  private static final long TERMINATION_SECONDS = 5;

  /** Keeps Aeron's logs at a few MiB per pair of members, however large {@code /dev/shm} is. */
  private static final long MAX_DRIVER_BYTES = 1L << 30;

  /**
   * Few threads and few timer wake-ups, because the cores belong to the trainer. Akka's sockets and
   * streams share one thread, because a heartbeat would wake another at each stage.
   */
  private static final String AKKA =
      """
      akka.daemonic = on
      akka.loglevel = OFF
      akka.stdout-loglevel = OFF
      akka.scheduler.tick-duration = 50ms
      akka.remote.artery.advanced.inbound-lanes = 1
      akka.remote.artery.advanced.outbound-message-queue-size = 64
      akka.actor.default-dispatcher.fork-join-executor { parallelism-min = 2, parallelism-max = 2 }
      member-network {
        type = Dispatcher
        executor = thread-pool-executor
        thread-pool-executor.fixed-pool-size = 1
      }
      akka.io.tcp { worker-dispatcher = member-network, management-dispatcher = member-network }
      akka.remote.artery.advanced.use-dispatcher = member-network
      akka.remote.artery.advanced.use-control-stream-dispatcher = member-network
      akka.stream.materializer.dispatcher = member-network
      """;

  private final GroupSettings settings;
  private final TlsCredential credential;
  private final SharedModel shared;
  private final SecureRandom random = new SecureRandom();
  private final CompletableFuture<Optional<String>> joined = new CompletableFuture<>();
  private final CompletableFuture<Throwable> failed = new CompletableFuture<>();
  private HostPort address;
  private ActorSystem<Void> system;
  private DataPlane plane;
  private AgentRunner runner;
  private PeerFinder finder;
  private ActorRef<GroupMessage> actor;
  private volatile GroupProtocol protocol;

  private GroupNode(GroupSettings settings, SharedModel shared) {
    this.settings = settings;
    this.shared = shared;
    TlsCredential given = settings.tls().isPresent() ? settings.tls().get() : Token.ofUser();
    credential = given instanceof Token token ? token.forGroup(settings.group()) : given;
  }

  /**
   * Starts a node, which joins its group in the background once the trainer has set {@link
   * HeaderWord#LOADED}. The trainer must serve its queues until {@link #joined()} completes.
   *
   * @param standIn runs in each cycle of the node, to serve the queues for an idle trainer
   * @throws IllegalArgumentException if the address to bind or the certificate is unsuitable
   * @throws NodeException or {@link DataPlaneException} if the machine lacks a port or memory, or
   *     the token is unusable
   */
  public static GroupNode start(
      GroupSettings settings, TensorLayout layout, SharedModel shared, Runnable standIn) {
    JvmFlags.require();
    settings.tls().flatMap(TlsCredential::certificates).ifPresent(GroupNode::requireNoSubmitter);
    GroupNode node = new GroupNode(settings, shared);
    try {
      node.open(layout, standIn);
      return node;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(node);
      throw fault;
    }
  }

  /** Peers would refuse the connection, and this member would train alone without knowing why. */
  private static void requireNoSubmitter(TlsSettings tls) {
    if (TlsIdentity.read(tls).subject().filter(Subject::isSubmitter).isPresent()) {
      throw new IllegalArgumentException(
          ("the certificate %s is a submitter's, which may not receive models: a member of a group"
                  + " needs one with the role site, or without a role")
              .formatted(tls.certificate()));
    }
  }

  private synchronized void open(TensorLayout layout, Runnable standIn) {
    int mtuBytes;
    SharedDriver driver;
    try (MemberPort port = MemberPort.reserve(settings)) {
      address = port.address();
      if (!port.reservation().getLocalAddress().isLoopbackAddress()) {
        // The first sealed frames are those of the group's model, for which the trainer waits.
        CipherWarmUp.start();
      }
      mtuBytes = settings.mtuBytes().orElse(UdpMtu.ofInterface(address.host()));
      driver =
          new SharedDriver(
                  settings.aeronDirectory(),
                  "group-" + settings.group(),
                  address.host(),
                  1,
                  mtuBytes,
                  SystemNanoClock.INSTANCE)
              .savingCpu();
      driver.requireBudget();
      // The keys, the driver and the actor system each take long to load their classes.
      Daemons.start("tls-start", credential::endpoint);
      CompletableFuture<Void> driverStart =
          CompletableFuture.runAsync(
              driver::startEarly, work -> Daemons.start("driver-start", work));
      Config config =
          AkkaSettings.ofClient(
              address.hostInUri(),
              address.port(),
              ConfigFactory.parseString(AKKA + TlsEngineProvider.WITHOUT_SUBMITTERS));
      system = AkkaSettings.start(guardian(), NodeSettings.DEFAULT_CLUSTER, config, credential);
      // The data plane tries again, and reports a failure.
      driverStart.exceptionally(fault -> null).join();
    }
    BuildGreeter.start(system, Build.current());
    Identity self = identity(layout, openPlane(driver, mtuBytes));
    MemberLane lane =
        new MemberLane(
            self,
            settings,
            shared,
            standIn,
            plane,
            SystemNanoClock.INSTANCE,
            RandomStream.named(random.nextLong(), "member", 0),
            joined);
    finder =
        new PeerFinder(
            settings,
            credential,
            self.address(),
            (node, timeout) -> BuildGreeter.compare(system, node, Build.current(), timeout));
    Secret secret = new Secret(SystemEpochClock.INSTANCE.time(), RunSecret.draw());
    protocol =
        new GroupProtocol(
            self, secret, layout, shared, plane, lane, finder, SystemNanoClock.INSTANCE);
    ActorRef<GroupMessage> group =
        system.systemActorOf(
            GroupActor.create(protocol, this::fail), GroupActor.NAME, Props.empty());
    actor = group;
    lane.onStateChanged(() -> group.tell(GroupActor.Signal.STATE_CHANGED));
    finder.start(group::tell);
    runner =
        new AgentRunner(
            new MemberWait(lane::transferredBytes, lane::toleratedDelayNs),
            this::failLane,
            null,
            lane);
    AgentRunner.startOnThread(runner, Daemons.named("member-lane"));
    CompletableFuture.delayedExecutor(settings.joinTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .execute(timeoutOf(joined, settings, protocol.lastRefusal()));
  }

  /** Static, so that the pending timer does not keep the model's memory reachable. */
  private static Runnable timeoutOf(
      CompletableFuture<?> joined, GroupSettings settings, Supplier<Optional<String>> refusal) {
    String problem =
        "could not join group %s within %d s: it needs %d member(s) that have a model; "
            .formatted(
                settings.group(),
                settings.joinTimeout().toSeconds(),
                settings.member().minMembers());
    String advice =
        "check nodes and bind, give all members one token, open %s, lower mtu if a tunnel drops large packets, or raise the join timeout"
            .formatted(settings.portsText());
    return () ->
        joined.completeExceptionally(
            new NodeException(
                problem
                    + refusal.get().map(reason -> reason + "; otherwise ").orElse("")
                    + advice));
  }

  private Route openPlane(SharedDriver driver, int mtuBytes) {
    String host = address.host();
    Route route =
        new Route(
                address.toString(),
                host,
                driver.key(),
                address.port(),
                1 + random.nextInt(Route.STREAM_BASES - 1),
                1,
                Math.min(MAX_DRIVER_BYTES, driver.requireBudget().availableBytes()),
                host,
                address.port(),
                mtuBytes)
            .withTransport(settings.transport());
    plane = new DataPlane(driver, route, mtuBytes, SystemNanoClock.INSTANCE, this::fail);
    return route;
  }

  private Identity identity(TensorLayout layout, Route route) {
    if (shared.get(HeaderWord.MEMBER_ID) == 0) {
      shared.set(HeaderWord.STARTED_MS, SystemEpochClock.INSTANCE.time());
      shared.set(HeaderWord.MEMBER_ID, random.nextLong() | 1);
    }
    shared.add(HeaderWord.NODE_STARTS, 1);
    return new Identity(
        shared.get(HeaderWord.MEMBER_ID),
        shared.get(HeaderWord.STARTED_MS),
        shared.get(HeaderWord.NODE_STARTS),
        settings.group(),
        address.toString(),
        Build.current().text(),
        layout.hash(),
        settings.member().isEqualWeight(),
        shared.get(HeaderWord.OUTER_GAIN) != 0,
        route);
  }

  /** Answers {@code starling status} at the path at which a cluster's node does. */
  private Behavior<Void> guardian() {
    return Behaviors.setup(context -> {
      context.spawn(Behaviors.receiveMessage(this::onRequest), NodeGate.NAME);
      return Behaviors.empty();
    });
  }

  private Behavior<CoordinatorMessage> onRequest(CoordinatorMessage request) {
    if (request instanceof CoordinatorMessage.GetStatus asked && protocol != null) {
      asked.replyTo().tell(status());
    } else if (request instanceof CoordinatorMessage.Submit submit) {
      String cause = "this node is a member of group %s, and takes no runs: use 'starling node'";
      submit.submitter().tell(new RunEvent.Refused(cause.formatted(settings.group())));
    }
    return Behaviors.same();
  }

  /**
   * Completes when the trainer may start, with the address of the peer whose model it has taken.
   * Fails with an {@link IllegalArgumentException} if the member does not fit the group, and with a
   * {@link NodeException} after the join timeout.
   */
  public CompletableFuture<Optional<String>> joined() {
    return joined;
  }

  /** Completes with the first error that keeps the node from working; it must still be closed. */
  public CompletableFuture<Throwable> failed() {
    return failed;
  }

  /** Returns the {@code IP:PORT} at which members and {@code starling status} reach this node. */
  public synchronized String address() {
    return address.toString();
  }

  /** Returns the group's status as this member sees it. */
  public ClusterStatus status() {
    return protocol.status();
  }

  private void fail(Throwable fault) {
    Throwable explained = DataPlaneException.explaining(fault, settings.aeronDirectory());
    joined.completeExceptionally(explained);
    failed.complete(explained);
  }

  /** Also ends the lane, whose heartbeat would otherwise tell the trainer that all is well. */
  private void failLane(Throwable fault) {
    fail(fault);
    Thread.currentThread().interrupt();
  }

  /** Tells the peers that this member leaves, and releases everything but the shared memory. */
  @Override
  public synchronized void close() {
    if (actor != null) {
      CompletableFuture<Void> done = new CompletableFuture<>();
      actor.tell(new GroupActor.Stop(done));
      done.completeOnTimeout(null, TERMINATION_SECONDS, TimeUnit.SECONDS).join();
      actor = null;
    }
    CloseHelper.closeAll(
        finder, runner, plane, () -> AkkaSettings.terminate(system, TERMINATION_SECONDS));
  }
}
