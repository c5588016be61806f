package dev.starling.cluster.aeron;

import dev.starling.platform.LocalPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the TCP port on which a node receives frames from other machines. Stateless. */
public final class TcpPort {
  /**
   * The distance of the TCP data port from the UDP data port. The same number would not do: a
   * member of a group has its control plane there, and so has the next of several nodes on
   * consecutive ports.
   */
  public static final int OFFSET = 50;

  private static final Logger LOG = LoggerFactory.getLogger(TcpPort.class);
  private static final int MAX_PORT = 65_535;

  /** Linux hands out free ports from here on; no firewall rule names them. */
  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  private TcpPort() {}

  /** Returns the TCP data port that belongs to a UDP data port. */
  public static int beside(int udpPort) {
    return udpPort + OFFSET <= MAX_PORT ? udpPort + OFFSET : udpPort - OFFSET;
  }

  /**
   * Returns the port {@link #beside} the UDP data port if it is currently free, or else any free
   * port, which peers can use unless a firewall is in the way.
   *
   * @throws DataPlaneException if no port of {@code host} can be bound
   */
  public static int choose(String host, int udpPort) {
    try {
      return LocalPorts.probeTcp(new InetSocketAddress(host, beside(udpPort)));
    } catch (IOException taken) {
      try {
        int port = LocalPorts.probeTcp(new InetSocketAddress(host, 0));
        if (udpPort < FIRST_EPHEMERAL_PORT) {
          LOG.warn(
              "TCP port {} of {} is in use, so the TCP data port is {}",
              beside(udpPort),
              host,
              port);
        }
        return port;
      } catch (IOException fault) {
        throw new DataPlaneException(
            "no TCP port of " + host + " can be used: " + fault.getMessage(), fault);
      }
    }
  }
}
