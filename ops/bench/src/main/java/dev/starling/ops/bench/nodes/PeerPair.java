package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.child.SocketChild;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.ChildGroup;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.Host;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.commons.lang3.ArrayUtils;

/** Baselines: model transfer between two child JVMs, written as one would without Starling. */
final class PeerPair {
  private PeerPair() {}

  /**
   * Starts the baseline on Akka remoting, which only the Maven profile {@code bench} builds.
   *
   * @return empty, after a notice on standard error, if the baseline is not built
   */
  static Optional<Contender> overArtery(int parameters) {
    return ChildJvm.startPeers(
        "Artery TCP + Kryo", "dev.starling.peers.ArteryPeer", 2, arguments(parameters));
  }

  /** Starts the baseline on one plain TCP connection. */
  static Contender overTcp(int parameters) {
    IntFunction<Object[]> arguments = arguments(parameters);
    return ChildGroup.start(
            2, end -> ChildJvm.start(List.of(), SocketChild.class, arguments.apply(end)))
        .as("NIO sockets", end -> "go peer ");
  }

  /** Starts the baseline on one plain TCP connection between two hosts. */
  static ChildGroup overTcp(int parameters, List<Host> hosts) {
    IntFunction<Object[]> arguments = arguments(parameters, hosts.get(0).address());
    return ChildGroup.start(
        2, end -> ChildJvm.start(hosts.get(end).prefix(), SocketChild.class, arguments.apply(end)));
  }

  /** Returns the arguments of each end, of which end 0 gets the lower port. */
  private static IntFunction<Object[]> arguments(int parameters, Object... more) {
    List<Integer> ports = PairAddresses.tcpPorts().stream().sorted().toList();
    return end ->
        ArrayUtils.addAll(new Object[] {parameters, ports.get(end), ports.get(1 - end)}, more);
  }
}
