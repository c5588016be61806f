package dev.starling.cluster.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.client.EventForwarder;
import dev.starling.cluster.frames.FrameWatch;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LaneGroup;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.membership.NodeEnd;
import dev.starling.cluster.membership.SplitHealer;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.learning.Learner;
import dev.starling.measure.LinkTable;
import dev.starling.run.InputLogs;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.timeline.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SystemNanoClock;

/**
 * One node of the cluster: its media driver, its lanes, and its actor system with the learners'
 * shards, the run coordinator and this node's reporter. Start it, submit a run, and close it, from
 * any thread.
 */
public final class ClusterNode implements AutoCloseable {
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);
  private static final long TERMINATION_SECONDS = 30;
  private static final long BROKEN_SECONDS = 3;
  private static final long MAX_READ_MINUTES = 10;

  private final NodeTransport transport;
  private final LaneGroup lanes;
  private final ActorSystem<Void> system;
  private final Membership membership;
  private final ActorRef<ReporterMessage> reporter;
  private final ActorRef<CoordinatorMessage> coordinator;

  /** The first fatal error; null if there has been none. */
  private final AtomicReference<Throwable> fault;

  private ClusterNode(
      NodeTransport transport,
      LaneGroup lanes,
      ActorSystem<Void> system,
      NodeStart start,
      AtomicReference<Throwable> fault) {
    this.transport = transport;
    this.lanes = lanes;
    this.system = system;
    membership = start.membership();
    coordinator = start.coordinator();
    reporter = start.reporter();
    this.fault = fault;
  }

  /**
   * Starts a node, which forms or joins its cluster, and blocks until the node is a member.
   *
   * @param onFault called at most once, on any thread, with a fatal error
   * @throws NodeException or {@link dev.starling.cluster.aeron.DataPlaneException} with one line
   *     that gives the problem and the remedy
   */
  public static ClusterNode start(NodeSettings settings, Consumer<Throwable> onFault) {
    return start(settings, InputLogs.NONE, Timeline.NONE, Optional.empty(), onFault);
  }

  /**
   * Starts a node like {@link #start(NodeSettings, Consumer)}, with recording of learner inputs.
   *
   * @param inputLogs selects the learners whose inputs are recorded; called on the lanes
   * @param timeline records the lanes' activity; must be closed after the node
   * @param opened data that this process has already loaded; empty if none
   */
  public static ClusterNode start(
      NodeSettings settings,
      InputLogs inputLogs,
      Timeline timeline,
      Optional<RunAssembly> opened,
      Consumer<Throwable> onFault) {
    return start(settings, Optional.empty(), inputLogs, timeline, opened, onFault);
  }

  /** Starts a node with the actor system {@code early}, if present. */
  public static ClusterNode start(
      NodeSettings settings,
      Optional<EarlyActorSystem> early,
      InputLogs inputLogs,
      Timeline timeline,
      Optional<RunAssembly> opened,
      Consumer<Throwable> onFault) {
    JvmFlags.require();
    if (early.isEmpty()) {
      ControlPort.require(settings.host(), settings.port());
    }
    AtomicReference<Throwable> fault = new AtomicReference<>();
    ErrorHandler faults =
        error -> {
          Throwable explained = DataPlaneException.explaining(error, settings.aeronDirectory());
          if (fault.compareAndSet(null, explained)) {
            onFault.accept(explained);
          }
        };
    String lanesKey =
        early.map(EarlyActorSystem::lanesKey).orElseGet(() -> NodeStart.newLanesKey(settings));
    NodeTransport transport = null;
    LaneGroup lanes = null;
    ActorSystem<Void> system = null;
    try {
      transport = NodeTransport.open(settings, lanesKey, faults);
      Directory directory = new Directory();
      lanes =
          LaneGroup.start(
              lanesKey,
              settings.lanes(),
              transport.plane(),
              directory,
              SystemNanoClock.INSTANCE,
              timeline,
              faults);
      NodeStart start = new NodeStart(settings, transport, lanes, directory, inputLogs, opened);
      system = early.map(start::adopt).orElseGet(() -> start.createSystem(lanesKey));
      start.join(system);
      return new ClusterNode(transport, lanes, system, start, fault);
    } catch (Exception cause) {
      if (cause instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      AkkaSettings.terminate(system, TERMINATION_SECONDS);
      CloseHelper.quietCloseAll(lanes, transport);
      throw asNodeException(settings, cause);
    } catch (Error cause) {
      AkkaSettings.terminate(system, TERMINATION_SECONDS);
      CloseHelper.quietCloseAll(lanes, transport);
      throw cause;
    }
  }

  /**
   * Submits a run with unencrypted frames. {@code listener} receives its events on an actor thread.
   */
  public void submit(RunDescription run, Consumer<RunEvent> listener) {
    submit(run, false, listener);
  }

  /**
   * Submits a run, whose results the nodes keep only until the next run.
   *
   * @param isSealed whether frames between machines are encrypted and authenticated
   * @param listener receives the run's events on an actor thread
   */
  public void submit(RunDescription run, boolean isSealed, Consumer<RunEvent> listener) {
    ActorRef<RunEvent> submitter =
        system.systemActorOf(
            EventForwarder.create(listener, coordinator -> {}),
            "submitter-" + UUID.randomUUID(),
            Props.empty());
    coordinator.tell(new CoordinatorMessage.Submit(run, isSealed, submitter));
  }

  /** Shows {@code watch} the frames that this node's lanes send and mix in later runs. */
  public void watchFrames(FrameWatch watch) {
    lanes.all().forEach(lane -> lane.watchFrames(watch));
  }

  /** Asks the coordinator to end a run early, with a result. */
  public void endRun(String runId) {
    stopRun(runId, "");
  }

  /** Ends a run that may be another's, whose owner is told that {@code by} has stopped it. */
  public void stopRun(String runId, String by) {
    coordinator.tell(new CoordinatorMessage.EndRun(runId, by));
  }

  /**
   * Returns the status of the cluster and its run.
   *
   * @throws java.util.concurrent.CompletionException if the coordinator does not answer in time
   */
  public ClusterStatus status() {
    return AskPattern.ask(
            coordinator, CoordinatorMessage.GetStatus::new, STATUS_TIMEOUT, system.scheduler())
        .toCompletableFuture()
        .join();
  }

  /**
   * Passes each learner of this node to {@code reader} on the learner's own lane, and blocks until
   * all are visited. Call only after a run has ended; the reader must not modify the learners.
   */
  public void readLearners(Consumer<Learner> reader) {
    for (Lane lane : lanes.all()) {
      lane.visit(reader).toCompletableFuture().orTimeout(MAX_READ_MINUTES, TimeUnit.MINUTES).join();
    }
  }

  /** Returns a learner's test predictions after a run has ended; empty if they were not kept. */
  public float[] readPredictions(int learner) {
    return lanes.all().stream()
        .map(lane -> lane.predictions(learner, 0, Integer.MAX_VALUE).toCompletableFuture())
        .map(values -> values.orTimeout(MAX_READ_MINUTES, TimeUnit.MINUTES).join())
        .filter(values -> values.length > 0)
        .findAny()
        .orElse(new float[0]);
  }

  /**
   * Returns the traffic on each link of this node's learners, after a run has ended; empty if
   * nothing was measured.
   */
  public Optional<LinkTable> readLinks() {
    return Optional.ofNullable(
        lanes
            .all()
            .get(0)
            .links()
            .toCompletableFuture()
            .orTimeout(MAX_READ_MINUTES, TimeUnit.MINUTES)
            .join());
  }

  /**
   * Returns the bytes written to this node's streams; see {@link
   * dev.starling.cluster.aeron.DataPlane#sentPosition()}.
   */
  public long sentPosition() {
    return transport.plane().sentPosition();
  }

  /** Returns the media driver's directory. */
  public String aeronDirectory() {
    return transport.aeronDirectory();
  }

  /** Returns this node's control-plane address as {@code HOST:PORT}. */
  public String address() {
    return NodeAddress.text(Cluster.get(system).selfMember().address());
  }

  /**
   * Returns the addresses at which this node receives frames, each as {@code HOST:PORT/PROTOCOL}.
   */
  public List<String> dataAddresses() {
    Route route = transport.route();
    String udp = new HostPort(route.advertisedHost(), route.advertisedPort()) + "/udp";
    if (route.transport() == TransportChoice.UDP) {
      return List.of(udp);
    }
    String tcp = new HostPort(route.advertisedHost(), route.advertisedTcpPort()) + "/tcp";
    return route.transport() == TransportChoice.TCP ? List.of(tcp) : List.of(udp, tcp);
  }

  /**
   * Returns the seeds for rejoining: a node of the part to which this node yielded, or else the
   * other past members, newest first.
   */
  public List<HostPort> others() {
    return SplitHealer.partAfter(system).map(List::of).orElseGet(membership::others);
  }

  /**
   * Completes when the actor system has terminated for any reason. The node must still be closed.
   */
  public CompletionStage<NodeEnd> whenEnded() {
    return system.getWhenTerminated().thenApply(done -> NodeEnd.of(system));
  }

  /** Hands the learners to other nodes, and then leaves the cluster; see {@link #whenEnded}. */
  public void leave() {
    reporter.tell(new ReporterMessage.Leave(false));
  }

  /** Ends the node without leaving, for a cluster whose nodes all end; see {@link #whenEnded}. */
  public void endWithCluster() {
    reporter.tell(new ReporterMessage.Leave(true));
  }

  /** Stops the actors, then the lanes and the transport, and releases all resources. */
  @Override
  public void close() {
    boolean isBroken = fault.get() != null;
    try {
      if (isBroken) {
        announceFailure();
      }
      AkkaSettings.terminate(system, isBroken ? BROKEN_SECONDS : TERMINATION_SECONDS);
    } catch (NodeException slow) {
      // Actors on a dead lane cannot terminate.
      if (!isBroken) {
        throw slow;
      }
    } finally {
      CloseHelper.closeAll(lanes, transport);
    }
  }

  /** Otherwise the others would take the shutdown of the actor system for a graceful leave. */
  private void announceFailure() {
    for (Member member : Cluster.get(system).state().getMembers()) {
      Adapter.toClassic(system)
          .actorSelection(member.address() + "/user/" + ReporterMessage.ACTOR)
          .tell(new ReporterMessage.NodeFailed(address()), akka.actor.ActorRef.noSender());
    }
  }

  private static RuntimeException asNodeException(NodeSettings settings, Exception cause) {
    if (cause instanceof DataPlaneException known) {
      return known;
    }
    for (Throwable each = cause; each != null; each = each.getCause()) {
      String said = String.valueOf(each.getMessage());
      if (said.contains("Address already in use")) {
        return ControlPort.taken(settings.host(), settings.port(), cause);
      }
      if (said.contains("Cannot assign requested address")) {
        return new NodeException(
            "cluster.host = "
                + settings.host()
                + " is not an address of this machine: choose one of its addresses",
            cause);
      }
    }
    return cause instanceof RuntimeException known
        ? known
        : new NodeException("the node could not start: " + cause, cause);
  }
}
