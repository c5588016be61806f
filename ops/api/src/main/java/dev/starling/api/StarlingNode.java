package dev.starling.api;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.cluster.client.ClientAddress;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.config.Hardware;
import dev.starling.ops.nodes.JoinList;
import dev.starling.ops.nodes.LongRunningNode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.training.RemoteTrainer;
import dev.starling.platform.Daemons;
import dev.starling.timeline.Timeline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A cluster node embedded in this JVM. Its learners train in this process, together with the
 * learners of the cluster's other nodes. The node runs until closed, and rejoins the cluster if the
 * other nodes lose it. The JVM does not exit until the node is closed. Thread-safe.
 *
 * <p>The JVM must be started with {@code --add-opens java.base/jdk.internal.misc=ALL-UNNAMED}.
 */
public final class StarlingNode implements AutoCloseable {
  private final NodeOptions options;
  private final NodeSettings settings;
  private final Interruption interruption = Interruption.none();

  /** Completes with the node's address once the node is up. */
  private final CompletableFuture<String> address = new CompletableFuture<>();

  /** Unfinished trainings in submission order. */
  private final Deque<Training> trainings = new ArrayDeque<>();

  private CompletableFuture<Void> turn = CompletableFuture.completedFuture(null);
  private boolean isClosed;
  private final Thread thread;

  private StarlingNode(NodeOptions options) {
    this.options = options;
    settings = settings(options);
    LongRunningNode node =
        new LongRunningNode(settings, SilentConsole.CONSOLE, interruption, Timeline.NONE, this::up);
    thread = Daemons.create("starling-node", () -> run(node));
  }

  /** Starts a standalone node. */
  public static StarlingNode start() {
    return start(NodeOptions.alone());
  }

  /**
   * Starts a node and blocks until it has joined its cluster.
   *
   * @throws StarlingException if the node cannot be started
   * @throws IllegalArgumentException if the options are invalid
   */
  public static StarlingNode start(NodeOptions options) {
    try {
      JvmFlags.require();
      StarlingNode node = new StarlingNode(options);
      node.thread.start();
      node.address.join();
      return node;
    } catch (NodeException | CompletionException fault) {
      throw StarlingException.of(fault);
    }
  }

  /**
   * Returns the {@code HOST:PORT} at which other nodes and {@code starling status --cluster} reach
   * this node.
   */
  public String address() {
    return address.join();
  }

  /**
   * Submits a training to the cluster and returns immediately. Trainings submitted to one node run
   * one at a time, in submission order. A training waits in the cluster's queue while that is busy
   * with runs from other nodes or from {@code starling train}, and {@link Training#stop} takes it
   * out.
   *
   * @throws IllegalArgumentException if the plan is invalid; the message gives the reason in one
   *     line
   * @throws IllegalStateException if this node is closed
   */
  public Training train(TrainingPlan plan) {
    synchronized (trainings) {
      if (isClosed) {
        throw new IllegalStateException("this node is closed: start another one to train");
      }
      Training training =
          Training.begin(plan, options.joins().isEmpty(), this::connect, this::hardware, turn);
      // Wait for all earlier trainings too: this one may be stopped while they still run.
      turn = CompletableFuture.allOf(turn, training.over());
      trainings.removeIf(earlier -> earlier.over().isDone());
      trainings.addLast(training);
      return training;
    }
  }

  private ClusterClient connect() {
    return ClusterClient.connect(
        options.cluster(),
        HostPort.parse(address(), NodePorts.DEFAULT_CONTROL),
        ClientAddress.ANY,
        settings.tls(),
        ConfigFactory.empty());
  }

  private Hardware hardware() {
    if (options.joins().isEmpty()) {
      return Hardware.ofThisMachine(options.allLanes());
    }
    try (ClusterClient cluster = connect()) {
      return RemoteTrainer.hardware(cluster);
    }
  }

  private void up(ClusterNode node) {
    address.complete(node.address());
  }

  private void run(LongRunningNode node) {
    try {
      node.run();
      address.completeExceptionally(new IllegalStateException("the node has shut down"));
    } catch (InterruptedException | RuntimeException | Error fault) {
      address.completeExceptionally(fault);
    }
  }

  private static NodeSettings settings(NodeOptions options) {
    int port = options.port();
    List<HostPort> joins = JoinList.parse(options.joins(), options.host(), port);
    return NodeSettings.builder(
            options.cluster(),
            new HostPort(options.host(), Math.max(1, port)).toString(),
            options.host())
        .port(port)
        .dataPort(port == 0 ? 0 : NodePorts.data(port))
        .lanes(options.allLanes())
        .extraLanes(options.extraLanes())
        .mtu(UdpMtu.ofInterface(options.host()))
        .transport(options.transport().choice())
        .standing(!joins.isEmpty())
        .joins(joins)
        .redactsErrors(!joins.isEmpty())
        .codeChoice(Optional.of(joins.isEmpty()))
        .build();
  }

  /**
   * Leaves the cluster and blocks until the node has left; the other nodes keep running. Trainings
   * submitted to this node end without a result.
   */
  @Override
  public void close() {
    List<Training> left = new ArrayList<>();
    synchronized (trainings) {
      isClosed = true;
      // Newest first, so that ending a training does not start the one queued behind it.
      trainings.descendingIterator().forEachRemaining(left::add);
    }
    left.forEach(Training::abandon);
    interruption.request();
    boolean wasInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException later) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
