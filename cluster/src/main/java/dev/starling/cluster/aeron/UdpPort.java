package dev.starling.cluster.aeron;

import dev.starling.platform.LocalPorts;
import java.net.InetSocketAddress;
import java.net.SocketException;

/** Chooses the UDP port on which a node receives frames from other machines. */
public final class UdpPort {
  public static final int ANY = 0;

  private UdpPort() {}

  /**
   * Returns a port of {@code host} that is currently free.
   *
   * @param wanted the requested port, or {@link #ANY}
   * @throws DataPlaneException if the port is in use or {@code host} is not a local address
   */
  public static int choose(String host, int wanted) {
    InetSocketAddress address = new InetSocketAddress(host, wanted);
    if (address.isUnresolved()) {
      throw new DataPlaneException(
          "the host " + host + " is unknown: specify an address of this machine");
    }
    try {
      return LocalPorts.probeUdp(address);
    } catch (SocketException fault) {
      throw wanted != ANY && String.valueOf(fault.getMessage()).contains("in use")
          ? taken(host, wanted, fault)
          : new DataPlaneException(
              "UDP port " + wanted + " of " + host + " cannot be used: " + fault.getMessage(),
              fault);
    }
  }

  static DataPlaneException taken(String host, int port, Exception cause) {
    return new DataPlaneException(
        "UDP port %s of %s is in use: choose another cluster.data-port, or 0 for any free port"
            .formatted(port, host),
        cause);
  }
}
