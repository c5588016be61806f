package dev.starling.ops.bench.lan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Network namespaces on one bridge, with a token bucket on each one's outgoing link. Needs Linux,
 * root, iproute2 and util-linux. Used by one thread.
 */
final class ShapedLan implements AutoCloseable {
  /** A subnet of the address range reserved for network benchmarks. */
  private static final String NETWORK = "198.18.0.";

  /** The bridge's namespace, then that of each machine. */
  private final List<NetworkNamespace> namespaces = new ArrayList<>();

  /**
   * Builds the network.
   *
   * @param megabitsPerSecond rate of each machine's outgoing link; 0 for no limit
   */
  ShapedLan(int machines, int megabitsPerSecond) {
    try {
      NetworkNamespace bridge = addNamespace();
      bridge.run("ip link add bridge up type bridge");
      for (int machine = 0; machine < machines; machine++) {
        NetworkNamespace own = addNamespace();
        bridge.run(
            "ip link add port%d type veth peer name eth0 netns %d".formatted(machine, own.pid()));
        bridge.run("ip link set port%d master bridge up".formatted(machine));
        own.run("ip address add %s/24 dev eth0".formatted(address(machine)));
        own.run("ip link set eth0 up");
        own.run("ip link set lo up");
        if (megabitsPerSecond > 0) {
          own.run(
              "tc qdisc add dev eth0 root tbf rate %dmbit burst 128kb latency 50ms"
                  .formatted(megabitsPerSecond));
        }
      }
    } catch (IOException fault) {
      close();
      throw new UncheckedIOException(
          "bench lan needs root, iproute2 and util-linux to build its network: "
              + fault.getMessage(),
          fault);
    }
  }

  /** Returns the IP address of a machine, numbered from 0. */
  static String address(int machine) {
    return NETWORK + (machine + 1);
  }

  /** Returns the words that precede a command to run it on a machine. */
  List<String> prefix(int machine) {
    return namespaces.get(machine + 1).prefix();
  }

  /** Returns the bytes that the first {@code machines} machines have sent over their links. */
  long sentBytes(int machines) {
    return namespaces.subList(1, 1 + machines).stream()
        .mapToLong(namespace -> namespace.sentBytes("eth0"))
        .sum();
  }

  private NetworkNamespace addNamespace() throws IOException {
    NetworkNamespace namespace = new NetworkNamespace();
    namespaces.add(namespace);
    return namespace;
  }

  @Override
  public void close() {
    namespaces.forEach(NetworkNamespace::close);
  }
}
