package dev.starling.cluster.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.Leave;
import akka.cluster.typed.SelfUp;
import akka.cluster.typed.SingletonActor;
import akka.cluster.typed.Subscribe;
import com.typesafe.config.Config;
import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.CapacityRole;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.client.NodeGate;
import dev.starling.cluster.coordinator.RunCoordinator;
import dev.starling.cluster.coordinator.StatusAnswer;
import dev.starling.cluster.files.DataCache;
import dev.starling.cluster.files.NodeFiles;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.joining.BuildGreeter;
import dev.starling.cluster.joining.DownedWhileJoining;
import dev.starling.cluster.lane.LaneDispatcher;
import dev.starling.cluster.lane.LaneGroup;
import dev.starling.cluster.membership.FrozenNodeCheck;
import dev.starling.cluster.membership.LostNodeRemover;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.membership.NodeEnd;
import dev.starling.cluster.membership.NodeIdentity;
import dev.starling.cluster.membership.PortAnswer;
import dev.starling.cluster.membership.SplitHealer;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.TableMessage;
import dev.starling.cluster.placement.LearnerShards;
import dev.starling.cluster.probe.ProbeResponder;
import dev.starling.cluster.reporter.NodeContext;
import dev.starling.cluster.reporter.NodeReporter;
import dev.starling.cluster.reporter.ResultStore;
import dev.starling.cluster.reporter.TableReader;
import dev.starling.run.InputLogs;
import dev.starling.run.NodeCapacity;
import dev.starling.run.NodeData;
import dev.starling.run.RunAssembly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.SystemNanoClock;

/** Starts a node's actors and brings it into its cluster. Used by one thread, once. */
final class NodeStart {
  private static final int MAX_COORDINATOR_FAULTS = 3;

  private final NodeSettings settings;
  private final boolean mayBeListed;
  private final NodeTransport transport;
  private final LaneGroup lanes;
  private final Directory directory;
  private final InputLogs inputLogs;
  private final Optional<RunAssembly> opened;
  private final Membership membership = new Membership(SystemNanoClock.INSTANCE);
  private final CompletableFuture<ActorRef<CoordinatorMessage>> coordinator =
      new CompletableFuture<>();
  private final CompletableFuture<SelfUp> up = new CompletableFuture<>();

  private volatile ActorRef<ReporterMessage> reporter;

  NodeStart(
      NodeSettings settings,
      NodeTransport transport,
      LaneGroup lanes,
      Directory directory,
      InputLogs inputLogs,
      Optional<RunAssembly> opened) {
    this.settings = settings;
    mayBeListed = settings.mayBeListed();
    this.transport = transport;
    this.lanes = lanes;
    this.directory = directory;
    this.inputLogs = inputLogs;
    this.opened = opened;
  }

  ActorSystem<Void> createSystem(String lanesKey) {
    return AkkaSettings.start(
        guardian(),
        settings.cluster(),
        akkaSettings(settings, mayBeListed, lanesKey),
        settings.tls());
  }

  ActorSystem<Void> adopt(EarlyActorSystem early) {
    return early.run(guardian());
  }

  /** Nodes in the same JVM, and restarted nodes, must not find each other's lanes. */
  static String newLanesKey(NodeSettings settings) {
    return settings.cluster() + "-" + UUID.randomUUID().toString().substring(0, 8);
  }

  /**
   * @param lanesKey the key by which the dispatcher finds the node's lanes
   */
  static Config akkaSettings(NodeSettings settings, boolean mayBeListed, String lanesKey) {
    Map<String, Object> own = new HashMap<>();
    own.put(LaneDispatcher.LANES_KEY, lanesKey);
    List<String> roles = new ArrayList<>(List.of(NodeName.role(settings.name())));
    roles.addAll(
        CapacityRole.of(
            NodeCapacity.ofThisMachine(settings.lanes(), settings.operationsPerSecond())));
    own.put("akka.cluster.roles", roles);
    own.put("akka.cluster.downing-provider-class", settings.onSplit().provider());
    if (mayBeListed || settings.awaitsSeeds()) {
      // ClusterEntry decides how long to wait.
      own.put("akka.cluster.shutdown-after-unsuccessful-join-seed-nodes", "off");
    }
    if (!settings.standing()) {
      // Leaving waits up to a second for the leader's next tick, and there is no other node to
      // tell.
      for (String phase :
          List.of("cluster-leave", "cluster-exiting", "cluster-exiting-done", "cluster-shutdown")) {
        own.put("akka.coordinated-shutdown.phases." + phase + ".enabled", false);
      }
      // Such a node is usually started for a run. The coordinator learns of the node only at the
      // receptionist's next notification, which Akka sends every 500 ms by default.
      own.put(
          "akka.cluster.typed.receptionist.distributed-data.notify-subscribers-interval", "20ms");
      own.put("akka.cluster.singleton-proxy.singleton-identification-interval", "20ms");
    }
    return AkkaSettings.forwarded(
        AkkaSettings.of(settings.host(), settings.port(), own, settings.overrides()),
        settings.advertised().map(AdvertisedAddress::control));
  }

  /** Joins or forms the cluster, and blocks until the node is a member. */
  void join(ActorSystem<Void> system) throws Exception {
    if (settings.standing()) {
      NodeIdentity.serve(system, settings.joins());
    }
    BuildGreeter.start(system, Build.current());
    system.getWhenTerminated().thenRun(() -> up.completeExceptionally(ended(system)));
    CompletableFuture.anyOf(coordinator, up).get();
    settings.joins().forEach(membership::hearOf);
    new ClusterEntry(system, settings, membership::known, SystemNanoClock.INSTANCE, up)
        .enter(mayBeListed);
  }

  /** Returns the proxy of the coordinator singleton. Valid once {@link #join} has returned. */
  ActorRef<CoordinatorMessage> coordinator() {
    return coordinator.join();
  }

  /** Valid once {@link #join} has returned. */
  ActorRef<ReporterMessage> reporter() {
    return reporter;
  }

  Membership membership() {
    return membership;
  }

  private static NodeException ended(ActorSystem<Void> system) {
    return NodeEnd.of(system) == NodeEnd.TAKEN_FOR_DEAD
        ? new DownedWhileJoining()
        : new NodeException("the node shut down before it had joined", null);
  }

  private Behavior<Void> guardian() {
    return Behaviors.setup(context -> {
      ActorSystem<Void> system = context.getSystem();
      LearnerShards shards = new LearnerShards(system, lanes);
      context.spawn(membership.watcher(), "membership");
      context.spawn(LostNodeRemover.create(membership, PortAnswer::of), "ended-nodes");
      Cluster cluster = Cluster.get(system);
      cluster
          .subscriptions()
          .tell(Subscribe.create(context.spawn(upListener(), "up"), SelfUp.class));
      ResultStore store = new ResultStore(system, settings.results());
      NodeContext parts =
          new NodeContext(
              settings.name(),
              transport.route(),
              lanes,
              shards,
              transport.plane(),
              directory,
              SystemNanoClock.INSTANCE,
              new NodeData(settings.name(), settings.data(), opened),
              NodeFiles.start(
                  system,
                  settings.data(),
                  settings.sharesData(),
                  settings.acceptsCode(),
                  new DataCache(
                      settings.dataCache(),
                      settings.cluster() + "-" + settings.name(),
                      settings.dataCacheBytes()),
                  store.checkpoints()),
              store,
              settings.redactsErrors(),
              inputLogs,
              membership,
              () -> cluster.manager().tell(Leave.create(cluster.selfMember().address())),
              () -> NodeEnd.endAtOnce(system, CoordinatedShutdown.clusterLeavingReason()));
      reporter = context.spawn(NodeReporter.create(parts), ReporterMessage.ACTOR);
      context.spawn(
          TableReader.create(system, settings.data(), parts.files()), TableMessage.READER);
      ActorRef<CoordinatorMessage> singleton =
          ClusterSingleton.get(system)
              .init(
                  SingletonActor.of(
                      // A restart is safe: the nodes hold all that the coordinator knows of a
                      // run.
                      Behaviors.supervise(RunCoordinator.create(membership, parts.clock()))
                          .onFailure(
                              SupervisorStrategy.restart()
                                  .withLimit(MAX_COORDINATOR_FAULTS, Duration.ofMinutes(1))),
                      "run-coordinator"));
      context.spawn(
          NodeGate.create(
              singleton,
              () -> StatusAnswer.ofNode(settings.name(), cluster.state(), membership),
              membership::hearOf),
          NodeGate.NAME);
      OtherParts others = new OtherParts(settings, system, singleton, membership);
      context.spawn(
          FrozenNodeCheck.create(SystemNanoClock.INSTANCE, others::membersAround), "standstill");
      if (settings.standing()) {
        context.spawn(SplitHealer.create(membership, others::partAround), "reunion");
      }
      if (transport.route().hasUdp()) {
        context.spawn(
            ProbeResponder.create(transport.route(), transport.aeronDirectory(), parts.clock()),
            ProbeResponder.NAME);
      }
      coordinator.complete(singleton);
      return Behaviors.empty();
    });
  }

  private Behavior<SelfUp> upListener() {
    return Behaviors.receiveMessage(event -> {
      up.complete(event);
      return Behaviors.stopped();
    });
  }
}
