package dev.starling.cluster.aeron;

import dev.starling.check.Check;
import dev.starling.cluster.aeron.tcp.TcpTransport;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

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
 * @param tcpPort TCP port for frames from other machines, or {@link #NO_PORT}
 * @param transport the transports that the node allows between itself and other machines
 * @param use the node's lanes in a run; outside of one, all but its extra lanes
 */
@RecordBuilder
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
    int mtuBytes,
    int tcpPort,
    TransportChoice transport,
    LaneUse use) {
  /** Exclusive upper bound of stream bases; leaves room above it for the ids of all lanes. */
  public static final int STREAM_BASES = 1 << 30;

  /** The port of a node that does not listen. */
  public static final int NO_PORT = 0;

  static final String IPC = "aeron:ipc";
  private static final int MAX_PORT = 65_535;

  public Route {
    Check.argument(!host.isBlank(), "the route to %s has no host", node);
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException(
          "the UDP port of " + node + " must lie in [0, 65535], was " + port);
    }
    if (tcpPort < 0
        || tcpPort > MAX_PORT
        || (tcpPort == NO_PORT) != (transport == TransportChoice.UDP)) {
      throw new IllegalArgumentException(
          "the TCP port " + tcpPort + " of " + node + " does not fit the transport " + transport);
    }
    if (streamBase < 1 || streamBase >= STREAM_BASES) {
      throw new IllegalArgumentException(
          "the stream base of " + node + " must lie in [1, 2^30), was " + streamBase);
    }
    Check.argument(lanes >= 1, "a node has at least 1 lane, not %s", lanes);
    Check.argument(use.lanes() <= lanes, "a node with %s lanes cannot use %s", lanes, use.lanes());
  }

  /** Creates the route of a node that uses only UDP, until {@link #withTransport} allows more. */
  public Route(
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
    this(
        node,
        host,
        driver,
        port,
        streamBase,
        lanes,
        availableBytes,
        advertisedHost,
        advertisedPort,
        mtuBytes,
        NO_PORT,
        TransportChoice.UDP,
        LaneUse.of(Math.max(1, lanes)));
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

  /**
   * Returns this node's own route with the transports of {@code choice}. Looks for a free TCP data
   * port if one is needed; see {@link TcpPort#choose}.
   */
  public Route withTransport(TransportChoice choice) {
    int tcp = choice.allows(LinkTransport.TCP) ? TcpPort.choose(host, port) : NO_PORT;
    return RouteBuilder.builder(this).tcpPort(tcp).transport(choice).build();
  }

  /** Returns a copy whose last {@code extra} lanes serve only runs that use every core. */
  public Route withExtraLanes(int extra) {
    if (extra < 0 || extra >= lanes) {
      throw new IllegalArgumentException(
          "a node with " + lanes + " lanes cannot have " + extra + " extra lanes");
    }
    return withUse(LaneUse.of(lanes - extra));
  }

  public Route withUse(LaneUse inRun) {
    return RouteBuilder.builder(this).use(inRun).build();
  }

  /** Returns the TCP port to which other machines connect; {@link #tcpPort} without forwarding. */
  public int advertisedTcpPort() {
    return advertisedPort == port || tcpPort == NO_PORT ? tcpPort : TcpPort.beside(advertisedPort);
  }

  /** Returns whether both routes lead to one node, in whichever runs. */
  public boolean isSameNode(Route other) {
    return lanes == other.lanes && equals(other.withUse(use));
  }

  /** Returns the lane that runs {@code learner} if this node hosts it. */
  public int laneOf(int learner) {
    return Math.floorMod(learner, use.lanes());
  }

  public int streamOf(int lane) {
    return streamBase + lane;
  }

  int inboxStream() {
    return streamBase + lanes;
  }

  /** Returns whether the two nodes communicate through the delegates of their machines. */
  boolean exchangesWith(Route other) {
    return use.exchanges() && !sharesDriverWith(other);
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

  /**
   * Returns the channel on which the node listens to other machines. Requires {@link #hasUdp()}.
   */
  String listeningChannel() {
    String udp = udpChannel(host, port);
    return tcpPort == NO_PORT ? udp : TcpTransport.alsoListening(udp, tcpPort);
  }

  static String udpChannel(String host, int port) {
    // An IPv6 literal contains colons, so a URI needs brackets around it.
    String address = host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
    return "aeron:udp?endpoint=" + address + ":" + port;
  }

  /**
   * Returns the transports over which {@code sender}, which has another media driver, may reach
   * this node.
   *
   * @throws DataPlaneException if there is none
   */
  Set<LinkTransport> transportsFrom(Route sender) {
    if (!hasUdp()) {
      throw new DataPlaneException(
          ("node %s at %s cannot receive frames from other machines: give it a UDP port, or"
                  + " the host %s if it runs on this machine")
              .formatted(node, host, sender.host));
    }
    Set<LinkTransport> common = EnumSet.of(LinkTransport.TCP, LinkTransport.UDP);
    common.removeIf(each -> !transport.allows(each) || !sender.transport.allows(each));
    if (common.isEmpty()) {
      throw new DataPlaneException(
          "node %s has --transport %s, and node %s has --transport %s: give both the same, or one of them auto"
              .formatted(
                  node,
                  transport.name().toLowerCase(Locale.ROOT),
                  sender.node,
                  sender.transport.name().toLowerCase(Locale.ROOT)));
    }
    return common;
  }

  /**
   * Returns the channel on which another node reaches this one.
   *
   * @param udpMtuBytes the sender's largest fragment over UDP, including Aeron's header; the
   *     smaller MTU of the two nodes applies
   * @param termBytes term length of the stream; short terms also limit the size of a fragment
   */
  String channelOver(LinkTransport link, int udpMtuBytes, int termBytes) {
    int pathBytes = Math.min(udpMtuBytes, mtuBytes);
    return switch (link) {
      case SHARED_MEMORY -> IPC + "?" + sizes(NodeDriver.IPC_MTU_BYTES, termBytes);
      case UDP -> udpChannel(advertisedHost, advertisedPort) + "|" + sizes(pathBytes, termBytes);
      case TCP -> tcpChannel(advertisedHost, advertisedTcpPort(), pathBytes, termBytes);
    };
  }

  /** Lets the log hold half a term of unsent bytes; {@link SendLog} keeps to a lower limit. */
  static String tcpChannel(String host, int port, int udpMtuBytes, int termBytes) {
    String sizes = sizes(NodeDriver.IPC_MTU_BYTES, termBytes) + "|pub-wnd=" + termBytes / 2;
    return TcpTransport.overTcp(udpChannel(host, port), udpMtuBytes) + "|" + sizes;
  }

  static String sizes(int mtuBytes, int termBytes) {
    return "mtu=" + TransportBudget.mtuBytes(mtuBytes, termBytes) + "|term-length=" + termBytes;
  }
}
