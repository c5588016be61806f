package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Starts nodes of one cluster in this process, of one lane each and on any free ports.
 *
 * @param cluster its name
 * @param folder for their media drivers
 */
public record NodesHere(String cluster, Path folder) {
  private static final long MAX_SECONDS = 60;
  private static final long POLL_MS = 50;

  /** Appends this process to the name: others may run the same test. */
  public NodesHere {
    cluster = cluster + "-" + ProcessHandle.current().pid();
  }

  public ClusterNode start(String name, List<HostPort> joins) {
    return ClusterNode.start(
        settings(name, joins),
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }

  /** Returns the settings of the node that {@link #start} starts. */
  NodeSettings settings(String name, List<HostPort> joins) {
    return settings(name, 0, joins);
  }

  /** Returns the settings of a node with a port that is known before the node starts. */
  NodeSettings settings(String name, int port, List<HostPort> joins) {
    return NodeSettings.builder(cluster, name, "127.0.0.1")
        .port(port)
        .aeronDirectory(folder)
        .joins(joins)
        .build();
  }

  /**
   * Waits until the coordinator of runs knows the nodes of these names, and no other: a node that
   * has joined is listed there a moment later.
   */
  public void await(ClusterNode any, String... names) {
    await(addressOf(any), names);
  }

  void await(HostPort any, String... names) {
    awaitStatus(
        any,
        status -> status.nodes().stream().map(NodeStatus::name).toList().equals(List.of(names)));
  }

  void awaitStatus(HostPort any, Predicate<ClusterStatus> isSo) {
    IdleStrategy idle = new SleepingMillisIdleStrategy(POLL_MS);
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_SECONDS);
    try (ClusterClient client = connect(any)) {
      ClusterStatus status = client.awaitCoordinator();
      while (!isSo.test(status)) {
        assertThat(SystemNanoClock.INSTANCE.nanoTime()).as("%s", status).isLessThan(deadlineNs);
        idle.idle();
        status = client.awaitCoordinator();
      }
    }
  }

  ClusterClient connect(HostPort node) {
    return ClusterClient.connect(cluster, node, Optional.empty(), ConfigFactory.empty());
  }

  public static HostPort addressOf(ClusterNode node) {
    return HostPort.parse(node.address(), 0);
  }
}
