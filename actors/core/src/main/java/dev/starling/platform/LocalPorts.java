package dev.starling.platform;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;

/** Tests ports of this machine by binding and releasing them. Port 0 finds a free one. */
public final class LocalPorts {
  private LocalPorts() {}

  /**
   * Returns the TCP port that could be bound. As in Akka, connections in TIME_WAIT do not count.
   */
  public static int probeTcp(InetSocketAddress address) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(address);
      return socket.getLocalPort();
    }
  }

  /** Returns the UDP port that could be bound. */
  public static int probeUdp(InetSocketAddress address) throws SocketException {
    try (DatagramSocket socket = new DatagramSocket(address)) {
      return socket.getLocalPort();
    }
  }

  /** Returns whether {@code host} resolves to an address of this machine. */
  public static boolean isLocal(String host) {
    try {
      probeUdp(new InetSocketAddress(host, 0));
      return true;
    } catch (SocketException elsewhere) {
      return false;
    }
  }
}
