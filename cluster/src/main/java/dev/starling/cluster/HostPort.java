package dev.starling.cluster;

import dev.starling.check.Check;

/**
 * The network address of a node's control plane.
 *
 * @param host a host name or an IP address; an IPv6 address without its brackets
 * @param port in [1, 65535]
 */
public record HostPort(String host, int port) {
  private static final int MAX_PORT = 65_535;

  public HostPort {
    Check.argument(
        !host.isBlank() && port >= 1 && port <= MAX_PORT,
        "a node address must be HOST:PORT with a port in [1, 65535], not '%s:%s'",
        host,
        port);
  }

  /**
   * Parses {@code HOST:PORT}, {@code [ADDRESS]:PORT}, or a host without a port.
   *
   * @param defaultPort used if {@code text} has no port
   */
  public static HostPort parse(String text, int defaultPort) {
    int colon = text.lastIndexOf(':');
    boolean isBareAddress = colon >= 0 && text.indexOf(':') < colon && !text.startsWith("[");
    if (colon < 0 || isBareAddress || text.endsWith("]")) {
      return new HostPort(unbracketed(text), defaultPort);
    }
    try {
      return new HostPort(
          unbracketed(text.substring(0, colon)), Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException fault) {
      throw new IllegalArgumentException(
          "a node address must be HOST:PORT with a port in [1, 65535], not '" + text + "'", fault);
    }
  }

  /** Returns the host as written in an actor address: an IPv6 address gets brackets. */
  public String hostInUri() {
    return host.indexOf(':') < 0 ? host : "[" + host + "]";
  }

  private static String unbracketed(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  @Override
  public String toString() {
    return hostInUri() + ":" + port;
  }
}
