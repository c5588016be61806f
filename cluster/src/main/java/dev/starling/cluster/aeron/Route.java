package dev.starling.cluster.aeron;

/**
 * The data-plane endpoint at which a node receives frames.
 *
 * @param node name of the node
 * @param host address to which the node is bound
 * @param driver distinguishes the node's media driver from those of other users or containers on
 *     that host; nodes with equal host and driver reach each other over IPC
 * @param port UDP port for frames from other machines, or {@link #NO_PORT}
 * @param streamBase stream id of lane 0, drawn at random by the node so that nodes that share a
 *     driver do not receive each other's frames
 * @param lanes the node's number of lanes
 * @param availableBytes space for the media driver's files when the node started; senders size
 *     their streams by it, see {@link TransportBudget}
 * @param advertisedHost address to which other machines send; {@code host} without port forwarding
 * @param advertisedPort UDP port to which they send; {@code port} without port forwarding
 * @param mtuBytes largest UDP payload that the node accepts
 */
public record Route(
    String node,
    String host,
    String driver,
    int port,
    int streamBase,
    int lanes,
    long availableBytes,
    String advertisedHost,
    int advertisedPort,
    int mtuBytes) {
  /** Exclusive upper bound of stream bases; leaves room above it for the ids of all lanes. */
  public static final int STREAM_BASES = 1 << 30;

  /** The port of a node that does not listen on UDP. */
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

  /** Creates the route of a node without port forwarding that accepts packets of any size. */
  public Route(
      String node,
      String host,
      String driver,
      int port,
      int streamBase,
      int lanes,
      long availableBytes) {
    this(node, host, driver, port, streamBase, lanes, availableBytes, host, port, UdpMtu.MAX_BYTES);
  }

  /** Creates the route of a node whose space sets no limit to the term length. */
  public Route(String node, String host, String driver, int port, int streamBase, int lanes) {
    this(node, host, driver, port, streamBase, lanes, Long.MAX_VALUE);
  }

  /** Creates the route of a node that receives frames over IPC only. */
  public static Route local(String node, String host, int streamBase, int lanes) {
    return new Route(node, host, "", NO_PORT, streamBase, lanes);
  }

  /** Returns the lane that runs {@code learner} if this node hosts it. */
  public int laneOf(int learner) {
    return Math.floorMod(learner, lanes);
  }

  /** Returns the stream id of a lane. */
  public int streamOf(int lane) {
    return streamBase + lane;
  }

  /** Returns whether the node also receives frames from other machines and other local drivers. */
  public boolean hasUdp() {
    return port != NO_PORT;
  }

  /** Returns whether both nodes use the same media driver, and so reach each other over IPC. */
  boolean sharesDriverWith(Route other) {
    // Machines behind different routers may have the same private address.
    return host.equals(other.host)
        && advertisedHost.equals(other.advertisedHost)
        && driver.equals(other.driver);
  }

  /** Returns the UDP channel on which the node listens. Requires {@link #hasUdp()}. */
  String udpChannel() {
    return udpChannel(host, port);
  }

  static String udpChannel(String host, int port) {
    // An IPv6 literal contains colons, so a URI needs brackets around it.
    String address = host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
    return "aeron:udp?endpoint=" + address + ":" + port;
  }

  /**
   * Returns the channel on which {@code sender} reaches this node.
   *
   * @param udpMtuBytes the sender's largest fragment over UDP, including Aeron's header; the
   *     smaller MTU of the two nodes applies
   * @param termBytes term length of the stream; short terms also limit the size of a fragment
   * @throws DataPlaneException if the node uses another driver and does not listen on UDP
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
              + " cannot receive frames from other machines: give it a UDP port, or the"
              + " host "
              + sender.host
              + " if it runs on this machine",
          null);
    }
    return udpChannel(advertisedHost, advertisedPort)
        + "|"
        + sizes(Math.min(udpMtuBytes, mtuBytes), termBytes);
  }

  static String sizes(int mtuBytes, int termBytes) {
    return "mtu=" + TransportBudget.mtuBytes(mtuBytes, termBytes) + "|term-length=" + termBytes;
  }
}
