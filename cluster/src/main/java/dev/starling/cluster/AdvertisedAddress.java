package dev.starling.cluster;

import java.util.Optional;

/**
 * The address at which other nodes reach a node that is behind port forwarding.
 *
 * @param control the public host, and the TCP port that is forwarded to the node's control port
 * @param dataPort the UDP port of that host that is forwarded to the node's data port
 */
public record AdvertisedAddress(HostPort control, int dataPort) {
  private static final int MAX_PORT = 65_535;

  public AdvertisedAddress {
    if (control.host().matches("0\\.0\\.0\\.0|[0:]+")) {
      throw new IllegalArgumentException(
          "--advertise must be an address that other nodes can connect to, not " + control.host());
    }
    // The other nodes put the host into the URIs of their Aeron channels.
    if (!control.host().matches("[\\w.:%-]+")) {
      throw new IllegalArgumentException(
          "--advertise must be a host name or an IP address, not '" + control.host() + "'");
    }
    if (dataPort < 1 || dataPort > MAX_PORT) {
      throw new IllegalArgumentException(
          "--advertise-data-port must lie in [1, 65535], was " + dataPort);
    }
  }

  /**
   * Parses {@code HOST[:PORT]}.
   *
   * @param dataPort the forwarded UDP port. If empty, it is {@code boundDataPort} when the TCP port
   *     keeps its number, and otherwise the port after the forwarded TCP port
   * @throws IllegalArgumentException if a bound port is 0, since no forwarding rule can know it
   */
  public static AdvertisedAddress parse(
      String text, Optional<Integer> dataPort, int boundPort, int boundDataPort) {
    if (boundPort == 0 || boundDataPort == 0) {
      throw new IllegalArgumentException(
          "--advertise needs a fixed --port and --data-port to forward to, not 0");
    }
    HostPort control = HostPort.parse(text, boundPort);
    return new AdvertisedAddress(
        control, dataPort.orElse(control.port() == boundPort ? boundDataPort : control.port() + 1));
  }

  /** Returns the public UDP address. */
  public HostPort data() {
    return new HostPort(control.host(), dataPort);
  }
}
