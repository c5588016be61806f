package dev.starling.ops.bench.nodes;

import dev.starling.platform.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.apache.commons.io.function.Uncheck;

/** Two loopback addresses that stand in for two machines. */
final class PairAddresses {
  static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2");

  private PairAddresses() {}

  /** Returns a free UDP port on each address, as {@code HOST:PORT}. */
  static List<String> udpPorts() {
    return HOSTS.stream().map(host -> host + ":" + freePort(host)).toList();
  }

  /** Returns two free TCP ports. */
  static List<Integer> tcpPorts() {
    try (ServerSocket first = new ServerSocket(0);
        ServerSocket second = new ServerSocket(0)) {
      return List.of(first.getLocalPort(), second.getLocalPort());
    } catch (IOException fault) {
      throw new UncheckedIOException("there are no free ports", fault);
    }
  }

  private static int freePort(String host) {
    return Uncheck.get(
        () -> LocalPorts.probeUdp(new InetSocketAddress(host, 0)),
        () -> host + " has no free UDP port");
  }
}
