package dev.starling.api;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.membership.OnSplit;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.nodes.JoinList;
import dev.starling.ops.nodes.LongRunningNode;
import dev.starling.ops.process.Interruption;
import dev.starling.timeline.Timeline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A node in this JVM: its learners train here, together with those of the other nodes of its
 * cluster. It stays until it is closed, and finds back when the others have lost it. Used by any
 * thread.
 *
 * <p>The JVM has to be started with {@code --add-opens java.base/jdk.internal.misc=ALL-UNNAMED}.
 */
public final class StarlingNode implements AutoCloseable {
  private final NodeOptions options;
  private final Interruption interruption = Interruption.none();

  /** The address of the node, once it is up. */
  private final CompletableFuture<String> address = new CompletableFuture<>();

  /** Those that are not over, in the order of their turns. */
  private final Deque<Training> trainings = new ArrayDeque<>();

  private CompletableFuture<Void> turn = CompletableFuture.completedFuture(null);
  private boolean isClosed;
  private final Thread thread;

  private StarlingNode(NodeOptions options) {
    this.options = options;
    LongRunningNode node =
        new LongRunningNode(
            settings(options), SilentConsole.CONSOLE, interruption, Timeline.NONE, this::up);
    thread = new Thread(() -> run(node), "starling-node");
    thread.setDaemon(true);
  }

  /** Starts a node alone. */
  public static StarlingNode start() {
    return start(NodeOptions.alone());
  }

  /**
   * Starts a node, and returns when it is in its cluster.
   *
   * @throws StarlingException when it cannot be started
   * @throws IllegalArgumentException when the options make no sense
   */
  public static StarlingNode start(NodeOptions options) {
    try {
      JvmFlags.require();
    } catch (NodeException fault) {
      throw StarlingException.of(fault);
    }
    StarlingNode node = new StarlingNode(options);
    node.thread.start();
    try {
      node.address.join();
      return node;
    } catch (CompletionException fault) {
      throw StarlingException.of(fault);
    }
  }

  /**
   * Where other nodes, and {@code starling status --cluster}, reach this one: {@code HOST:PORT}.
   */
  public String address() {
    return address.join();
  }

  /**
   * Has the cluster train, and returns at once. Trainings of one node take turns, in the order in
   * which they were given to it; one that comes while the cluster trains for another node, or for
   * {@code starling train}, fails.
   *
   * @throws IllegalArgumentException when the plan cannot be carried out, with one line that says
   *     why
   * @throws IllegalStateException when this node is closed
   */
  public Training train(TrainingPlan plan) {
    synchronized (trainings) {
      if (isClosed) {
        throw new IllegalStateException("this node is closed: start another one to train");
      }
      Training training = Training.begin(plan, this::connect, turn);
      // One that is stopped before its turn leaves the turn to those before it.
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
        Optional.empty(),
        ConfigFactory.empty());
  }

  private void up(ClusterNode node) {
    address.complete(node.address());
  }

  private void run(LongRunningNode node) {
    try {
      node.run();
      address.completeExceptionally(new IllegalStateException("the node has ended"));
    } catch (InterruptedException | RuntimeException | Error fault) {
      address.completeExceptionally(fault);
    }
  }

  private static NodeSettings settings(NodeOptions options) {
    int port = options.port();
    List<HostPort> joins = JoinList.parse(options.joins(), options.host(), port);
    return new NodeSettings(
            options.cluster(),
            new HostPort(options.host(), Math.max(1, port)).toString(),
            options.host(),
            port,
            port == 0 ? 0 : NodePorts.data(port),
            options.lanes(),
            Optional.empty(),
            EmbeddedDriver.defaultParent(),
            DataPlane.DEFAULT_UDP_MTU_BYTES,
            !joins.isEmpty(),
            joins,
            OnSplit.STOP,
            Optional.empty(),
            ConfigFactory.empty())
        .withFullErrors(joins.isEmpty());
  }

  /**
   * Leaves the cluster, whose other nodes go on, and returns when it has. Trainings that this node
   * was given end without a result.
   */
  @Override
  public void close() {
    List<Training> left = new ArrayList<>();
    synchronized (trainings) {
      isClosed = true;
      // The last first: none is to begin because the one before it has ended.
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
