package dev.starling.cluster.group;

import dev.starling.check.Check;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.TcpPort;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.group.MemberSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The configuration of one member of a group.
 *
 * @param group name that all members share
 * @param bind address of this machine, and the first of its {@link #ports}
 * @param nodes machines on which to look for members, each with the first of its {@link #ports};
 *     the member's own machine is always searched
 * @param transport the protocols that may carry frames to and from other machines
 * @param mtuBytes largest payload of a packet to another machine; empty for what fits the interface
 * @param tls the member's certificate or token; empty for the user's token
 */
public record GroupSettings(
    String group,
    HostPort bind,
    List<HostPort> nodes,
    Duration joinTimeout,
    MemberSettings member,
    TransportChoice transport,
    Optional<Integer> mtuBytes,
    Optional<? extends TlsCredential> tls,
    Path aeronDirectory) {
  public static final int DEFAULT_PORT = 25_600;

  /** Number of consecutive ports that a firewall must open for up to so many members. */
  public static final int PORTS = 16;

  /** The most members on one machine: a whole group. */
  public static final int MAX_PORTS = 64;

  public static final int DEFAULT_JOIN_SECONDS = 300;

  private static final int MAX_PORT = 65_535;
  private static final int MAX_FIRST_PORT = MAX_PORT + 1 - PORTS;

  public GroupSettings {
    nodes = List.copyOf(nodes);
    require(
        group.matches("[a-zA-Z0-9][a-zA-Z0-9._-]{0,63}"),
        "group must be up to 64 letters, digits, '.', - and _",
        "'" + group + "'");
    requireFirstPort("bind", bind);
    nodes.forEach(node -> requireFirstPort("nodes", node));
    require(
        joinTimeout.compareTo(Duration.ZERO) > 0,
        "join-timeout must be above 0 seconds",
        joinTimeout.toSeconds());
    mtuBytes.ifPresent(bytes -> UdpMtu.require("mtu", bytes));
  }

  /**
   * Returns the ports of a machine in the order in which members take them. The 50 ports that
   * follow the first 50 are left out, because they are the TCP data ports of those.
   */
  static int[] ports(int first) {
    return IntStream.range(0, MAX_PORTS)
        .map(index -> first + index + index / TcpPort.OFFSET * TcpPort.OFFSET)
        .filter(port -> port <= MAX_PORT)
        .toArray();
  }

  /** Returns the port ranges that must be open between the members' machines, as a phrase. */
  String portsText() {
    String control = range(bind.port());
    String tcpData = range(bind.port() + TcpPort.OFFSET);
    return switch (transport) {
      case AUTO ->
          "TCP ports %s, and for models TCP ports %s or UDP ports %s"
              .formatted(control, tcpData, control);
      case TCP -> "TCP ports %s and %s".formatted(control, tcpData);
      case UDP -> "TCP and UDP ports " + control;
    };
  }

  private static String range(int first) {
    return first + " to " + (first + PORTS - 1);
  }

  private static void requireFirstPort(String name, HostPort address) {
    require(
        address.port() <= MAX_FIRST_PORT,
        "the port in " + name + " is the first of " + PORTS + ", so at most " + MAX_FIRST_PORT,
        address.port());
  }

  private static void require(boolean holds, String rule, Object value) {
    Check.argument(holds, "%s, was %s", rule, value);
  }
}
