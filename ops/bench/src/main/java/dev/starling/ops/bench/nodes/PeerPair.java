package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.child.SocketChild;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.ChildProcess;
import dev.starling.ops.bench.process.Host;
import dev.starling.ops.bench.process.PeerClasses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.agrona.CloseHelper;

/** Baseline: model transfer between two child JVMs, written as one would without Starling. */
final class PeerPair implements Contender {
  static final String ARTERY = "Artery TCP + Kryo";
  static final String SOCKETS = "NIO sockets";

  private final String name;
  private final List<ChildProcess> children = new ArrayList<>();

  private PeerPair(String name) {
    this.name = name;
  }

  /**
   * Starts the baseline on Akka remoting, which only the Maven profile {@code bench} builds.
   *
   * @return empty, after a notice on standard error, if the baseline is not built
   */
  static Optional<PeerPair> overArtery(int parameters) {
    return PeerClasses.classPath(ARTERY)
        .map(classPath -> start(ARTERY, "dev.starling.peers.ArteryPeer", classPath, parameters));
  }

  /** Starts the baseline on one plain TCP connection. */
  static PeerPair overTcp(int parameters) {
    return start(
        SOCKETS, SocketChild.class.getName(), System.getProperty("java.class.path"), parameters);
  }

  /** Starts the baseline on one plain TCP connection between two hosts. */
  static PeerPair overTcp(int parameters, List<Host> hosts) {
    return start(
        SOCKETS,
        parameters,
        (end, arguments) -> {
          List<String> all = new ArrayList<>(arguments);
          all.add(hosts.get(0).address());
          return ChildJvm.start(hosts.get(end), SocketChild.class, all);
        });
  }

  private static PeerPair start(String name, String main, String classPath, int parameters) {
    return start(name, parameters, (end, arguments) -> ChildJvm.start(main, classPath, arguments));
  }

  /**
   * @param launcher starts end 0, which gets the lower port, or end 1 with the given arguments
   */
  private static PeerPair start(
      String name, int parameters, BiFunction<Integer, List<String>, ChildProcess> launcher) {
    PeerPair pair = new PeerPair(name);
    try {
      List<Integer> ports = PairAddresses.tcpPorts().stream().sorted().toList();
      for (int i = 0; i < ports.size(); i++) {
        pair.children.add(
            launcher.apply(
                i,
                List.of(
                    Integer.toString(parameters),
                    Integer.toString(ports.get(i)),
                    Integer.toString(ports.get(1 - i)))));
      }
      pair.children.forEach(ChildProcess::greeting);
      return pair;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(pair);
      throw fault;
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public double measure(double seconds) {
    return ChildProcess.sum(children, i -> "go peer " + seconds);
  }

  /** Returns the CPU time so far of both JVMs. */
  double cpuSeconds() {
    return children.stream().mapToDouble(ChildProcess::cpuSeconds).sum();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(children);
  }
}
