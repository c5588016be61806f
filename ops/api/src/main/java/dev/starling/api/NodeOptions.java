package dev.starling.api;

import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.nodes.LaneCount;
import java.util.List;
import java.util.Objects;

/**
 * Where a node is, and with whom. Immutable.
 *
 * @param cluster name that all nodes of a cluster share: letters, digits, - and _, a letter first
 * @param host address of this machine that the other nodes can reach
 * @param port of the control plane, over TCP; models arrive at the port above it, over UDP; 0 takes
 *     free ones
 * @param lanes threads that run learners, at least 1; more than cores make them stale
 * @param joins nodes of the cluster as {@code HOST} or {@code HOST:PORT}, the same for all nodes,
 *     this one among them; empty for a node alone, which nobody joins
 */
public record NodeOptions(String cluster, String host, int port, int lanes, List<String> joins) {
  /** The port of {@code starling node}. */
  public static final int DEFAULT_PORT = 25_520;

  /** Checks that all are there. */
  public NodeOptions {
    Objects.requireNonNull(cluster, "cluster");
    Objects.requireNonNull(host, "host");
    joins = List.copyOf(joins);
  }

  /**
   * A node on the loopback at free ports, with a lane for each core but one, or as many as fit in
   * {@code /dev/shm}.
   */
  public static NodeOptions alone() {
    int lanes = LaneCount.ofSingleNode(EmbeddedDriver.defaultParent(), LaneCount.spared()).lanes();
    return new NodeOptions(NodeSettings.DEFAULT_CLUSTER, "127.0.0.1", 0, lanes, List.of());
  }

  /**
   * A node of a cluster over several machines.
   *
   * @param host address of this machine
   * @param nodes all of them, as {@link #joins} has them
   */
  public static NodeOptions among(String cluster, String host, List<String> nodes) {
    int lanes = LaneCount.ofClusterNode(EmbeddedDriver.defaultParent(), cluster, host).lanes();
    return new NodeOptions(cluster, host, DEFAULT_PORT, lanes, nodes);
  }
}
