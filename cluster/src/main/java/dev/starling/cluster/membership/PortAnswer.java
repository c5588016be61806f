package dev.starling.cluster.membership;

import dev.starling.cluster.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** The result of a TCP connection probe of a node's control port. */
public enum PortAnswer {
  ACCEPTS,
  /** The connection was refused: no process listens on the port. */
  REFUSES,
  /** The probe timed out, or the host is unreachable. */
  NONE;

  private static final int MAX_MILLIS = 400;

  /** Probes the node; may block for the connect timeout of {@value #MAX_MILLIS} ms. */
  public static PortAnswer of(HostPort node) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(node.host(), node.port()), MAX_MILLIS);
      return ACCEPTS;
    } catch (ConnectException refused) {
      // Java throws other exception types for a timeout and for an unreachable host.
      return REFUSES;
    } catch (IOException other) {
      return NONE;
    }
  }
}
