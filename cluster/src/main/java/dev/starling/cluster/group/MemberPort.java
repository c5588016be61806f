package dev.starling.cluster.group;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import org.agrona.CloseHelper;

/**
 * The reservation of a port number that is free for both TCP and UDP. The UDP port stays bound
 * until {@link #close()}, so that members that start together do not choose the same number while
 * their actor systems load.
 *
 * @param address the numeric address of this machine, and the port
 */
record MemberPort(HostPort address, DatagramSocket reservation) implements AutoCloseable {
  /**
   * Reserves the first free port of the settings' range.
   *
   * @throws IllegalArgumentException if the listed machines could not reach the address
   * @throws NodeException if no port is free
   */
  static MemberPort reserve(GroupSettings settings) {
    InetAddress host = resolve(settings);
    int[] ports = GroupSettings.ports(settings.bind().port());
    IOException last = null;
    for (int port : ports) {
      DatagramSocket udp = null;
      try (ServerSocket tcp = new ServerSocket()) {
        udp = new DatagramSocket(port, host);
        tcp.setReuseAddress(true);
        tcp.bind(new InetSocketAddress(host, port));
        return new MemberPort(new HostPort(host.getHostAddress(), port), udp);
      } catch (IOException taken) {
        CloseHelper.quietClose(udp);
        last = taken;
      }
    }
    throw new NodeException(
        ("no port from %d to %d of %s can be bound (%s): bind must be an address of this machine,"
                + " which has ports for %d members; give another group other ports with HOST:PORT")
            .formatted(
                ports[0],
                ports[ports.length - 1],
                settings.bind().host(),
                last.getMessage(),
                ports.length),
        last);
  }

  private static InetAddress resolve(GroupSettings settings) {
    String name = settings.bind().host();
    InetAddress host;
    try {
      host = InetAddress.getByName(name);
    } catch (UnknownHostException unknown) {
      throw new IllegalArgumentException("bind names the unknown host " + name, unknown);
    }
    if (host.isAnyLocalAddress()
        || (host.isLoopbackAddress() && settings.nodes().stream().anyMatch(MemberPort::isRemote))) {
      throw new IllegalArgumentException(
          "other machines cannot reach %s: set bind to this machine's address in their network"
              .formatted(name));
    }
    return host;
  }

  private static boolean isRemote(HostPort node) {
    try {
      return !InetAddress.getByName(node.host()).isLoopbackAddress();
    } catch (UnknownHostException notYetKnown) {
      return true;
    }
  }

  @Override
  public void close() {
    reservation.close();
  }
}
