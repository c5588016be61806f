package dev.starling.ops.nodes;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.client.ClientAddress;
import dev.starling.platform.LocalPorts;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;

/** Finds this machine's outward-facing IP address. */
public final class LocalAddress {
  /** A TEST-NET-1 documentation address: it takes the default route and belongs to no host. */
  private static final byte[] SOMEWHERE = {(byte) 192, 0, 2, 1};

  private static final int ANY_PORT = 9;

  private LocalAddress() {}

  /**
   * Returns the source address of the route to the first seed that is not on loopback, or else
   * {@link #outward}.
   *
   * @param seeds each as {@code HOST[:PORT]}
   */
  public static String towards(List<String> seeds) {
    for (String seed : seeds) {
      try {
        String own = ClientAddress.towards(HostPort.parse(seed.strip(), NodePorts.DEFAULT_CONTROL));
        if (!InetAddress.getByName(own).isLoopbackAddress()) {
          return own;
        }
      } catch (NodeException | UnknownHostException notYet) {
        // A seed's name may appear in DNS only once that node is up.
      }
    }
    return outward();
  }

  /** Returns the source address of the default route; 127.0.0.1 if there is no such route. */
  private static String outward() {
    try (DatagramSocket socket = new DatagramSocket()) {
      // Connecting a UDP socket sends nothing; it only looks up the route.
      socket.connect(new InetSocketAddress(InetAddress.getByAddress(SOMEWHERE), ANY_PORT));
      InetAddress address = socket.getLocalAddress();
      return address.isAnyLocalAddress() ? "127.0.0.1" : address.getHostAddress();
    } catch (SocketException | UnknownHostException | UncheckedIOException noWay) {
      return "127.0.0.1";
    }
  }

  /**
   * Returns whether a socket can bind to {@code host}. Also true for an unresolvable name, so that
   * the code that resolves it later reports the error.
   */
  public static boolean canBind(String host) {
    return new InetSocketAddress(host, 0).isUnresolved() || LocalPorts.isLocal(host);
  }
}
