package dev.starling.api;

import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.nodes.LaneCount;
import java.util.List;
import java.util.Objects;

/**
 * Network address, thread count and cluster membership of a node. Immutable.
 *
 * @param cluster cluster name, the same on all nodes: letters, digits, - and _, starting with a
 *     letter
 * @param host address of this machine that the other nodes can reach
 * @param port TCP port of the control plane; models arrive over TCP at {@code port + 51} or over
 *     UDP at {@code port + 1}; 0 picks free ports
 * @param lanes number of worker threads that run learners, at least 1; more threads than cores
 *     increase staleness
 * @param joins seed nodes of the cluster as {@code HOST} or {@code HOST:PORT}, including this node
 *     and the same on all nodes; empty for a standalone node that no other node joins
 * @param transport the protocol for models to and from other machines
 * @param extraLanes number of further worker threads, which a node uses if it is alone, or for
 *     {@code primal-gossip}, which tolerates a transport that waits for a core
 */
public record NodeOptions(
    String cluster,
    String host,
    int port,
    int lanes,
    List<String> joins,
    Transport transport,
    int extraLanes) {
  /** Default control port of {@code starling node}. */
  public static final int DEFAULT_PORT = 25_520;

  /** Rejects null components and copies {@code joins}. */
  public NodeOptions {
    Objects.requireNonNull(cluster, "cluster");
    Objects.requireNonNull(host, "host");
    Objects.requireNonNull(transport, "transport");
    joins = List.copyOf(joins);
  }

  /** Creates options without extra lanes. */
  public NodeOptions(
      String cluster, String host, int port, int lanes, List<String> joins, Transport transport) {
    this(cluster, host, port, lanes, joins, transport, 0);
  }

  /** Creates options with {@link Transport#AUTO}. */
  public NodeOptions(String cluster, String host, int port, int lanes, List<String> joins) {
    this(cluster, host, port, lanes, joins, Transport.AUTO);
  }

  /** Returns a copy with another protocol for models. */
  public NodeOptions withTransport(Transport protocol) {
    return new NodeOptions(cluster, host, port, lanes, joins, protocol, extraLanes);
  }

  /**
   * Returns options for a standalone node on free loopback ports, with one worker thread per core,
   * or as many as fit in {@code /dev/shm}. The thread of the last core is an extra lane.
   */
  public static NodeOptions alone() {
    LaneCount count = LaneCount.ofSingleNode(EmbeddedDriver.defaultParent(), LaneCount.cores());
    return of(NodeSettings.DEFAULT_CLUSTER, "127.0.0.1", 0, count, List.of());
  }

  /**
   * Returns options for a node of a multi-machine cluster. The node starts the media driver as a
   * separate process with the program's class path, so start the program with {@code java -cp}, not
   * inside Maven or from a jar of nested jars. All nodes need the same token, which they find as
   * {@code starling node} does. Such a node does not support certificates.
   *
   * @param host address of this machine
   * @param nodes all nodes of the cluster, in the format of {@link #joins}
   */
  public static NodeOptions among(String cluster, String host, List<String> nodes) {
    LaneCount count = LaneCount.ofClusterNode(EmbeddedDriver.defaultParent(), cluster, host);
    return of(cluster, host, DEFAULT_PORT, count, nodes);
  }

  private static NodeOptions of(
      String cluster, String host, int port, LaneCount count, List<String> joins) {
    int extra = count.extraLanes();
    return new NodeOptions(
        cluster, host, port, count.lanes() - extra, joins, Transport.AUTO, extra);
  }

  int allLanes() {
    return lanes + extraLanes;
  }
}
