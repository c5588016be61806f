package dev.starling.cluster.aeron;

/**
 * Where a node takes frames.
 *
 * @param node name of the node
 * @param host address of its machine
 * @param driver tells its media driver from others on that host, of other users or containers;
 *     nodes that have both in common reach each other by it
 * @param port for UDP from other machines, or {@link #NO_PORT}
 * @param streamBase stream id of lane 0, drawn at random by the node, so that nodes that share a
 *     driver do not hear each other's frames
 * @param lanes its lanes
 * @param availableBytes space for its media driver's files when the node started; senders size
 *     their streams by it, see {@link TransportBudget}
 */
public record Route(
    String node,
    String host,
    String driver,
    int port,
    int streamBase,
    int lanes,
    long availableBytes) {
  /** Exclusive bound of stream bases: room for every lane above the largest. */
  public static final int STREAM_BASES = 1 << 30;

  /** Of a node that takes no UDP. */
  public static final int NO_PORT = 0;

  static final String IPC = "aeron:ipc";
  private static final int MAX_PORT = 65_535;

  public Route {
    if (host.isBlank()) {
      throw new IllegalArgumentException("the route to " + node + " has no host");
    }
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException(
          "the UDP port of " + node + " must lie in [0, 65535], was " + port);
    }
    if (streamBase < 1 || streamBase >= STREAM_BASES) {
      throw new IllegalArgumentException(
          "the stream base of " + node + " must lie in [1, 2^30), was " + streamBase);
    }
    if (lanes < 1) {
      throw new IllegalArgumentException("a node has at least 1 lane, not " + lanes);
    }
  }

  /** Creates the route of a node whose space sets no limit to the term length. */
  public Route(String node, String host, String driver, int port, int streamBase, int lanes) {
    this(node, host, driver, port, streamBase, lanes, Long.MAX_VALUE);
  }

  /** A node whose frames all come through its own machine's media driver. */
  public static Route local(String node, String host, int streamBase, int lanes) {
    return new Route(node, host, "", NO_PORT, streamBase, lanes);
  }

  /** The lane of a learner, on whichever node it lives. */
  public int laneOf(int learner) {
    return Math.floorMod(learner, lanes);
  }

  /** Stream id of a lane. */
  public int streamOf(int lane) {
    return streamBase + lane;
  }

  /** Whether the node also takes frames from other machines, and other drivers of its own. */
  public boolean hasUdp() {
    return port != NO_PORT;
  }

  /** Returns whether both nodes use the same media driver, and so reach each other over IPC. */
  boolean sharesDriverWith(Route other) {
    return host.equals(other.host) && driver.equals(other.driver);
  }

  /** Where the node listens to other machines; only when {@link #hasUdp()}. */
  String udpChannel() {
    // An IPv6 address as it is written holds colons, and a URI wants brackets around it.
    String address = host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
    return "aeron:udp?endpoint=" + address + ":" + port;
  }

  /**
   * The channel on which {@code sender} reaches this node.
   *
   * @param udpMtuBytes largest fragment over UDP, with Aeron's header
   * @param termBytes term length of the stream; short terms also limit the size of a fragment
   * @throws DataPlaneException when the node has another driver and takes no UDP
   */
  String channelFrom(Route sender, int udpMtuBytes, int termBytes) {
    if (sharesDriverWith(sender)) {
      return IPC + "?" + sizes(NodeDriver.IPC_MTU_BYTES, termBytes);
    }
    if (!hasUdp()) {
      throw new DataPlaneException(
          "node "
              + node
              + " at "
              + host
              + " takes no frames from other machines: give it a UDP port, or the host "
              + sender.host
              + " when it is on this machine",
          null);
    }
    return udpChannel() + "|" + sizes(udpMtuBytes, termBytes);
  }

  private static String sizes(int mtuBytes, int termBytes) {
    return "mtu=" + TransportBudget.mtuBytes(mtuBytes, termBytes) + "|term-length=" + termBytes;
  }
}
