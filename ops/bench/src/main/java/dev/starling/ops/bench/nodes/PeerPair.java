package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.child.SocketChild;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.PeerClasses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;

/** Baseline: model transfer between two child JVMs, written as one would without Starling. */
final class PeerPair implements Contender {
  static final String ARTERY = "Artery TCP + Kryo";
  static final String SOCKETS = "NIO sockets";

  private final String name;
  private final List<ChildJvm> children = new ArrayList<>();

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

  private static PeerPair start(String name, String main, String classPath, int parameters) {
    PeerPair pair = new PeerPair(name);
    try {
      List<Integer> ports = freePorts();
      for (int i = 0; i < ports.size(); i++) {
        pair.children.add(
            ChildJvm.start(
                main,
                classPath,
                List.of(
                    Integer.toString(parameters),
                    Integer.toString(ports.get(i)),
                    Integer.toString(ports.get(1 - i)))));
      }
      pair.children.forEach(ChildJvm::answer);
      return pair;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(pair);
      throw fault;
    }
  }

  private static List<Integer> freePorts() {
    try (ServerSocket first = new ServerSocket(0);
        ServerSocket second = new ServerSocket(0)) {
      return List.of(first.getLocalPort(), second.getLocalPort());
    } catch (IOException fault) {
      throw new UncheckedIOException("there are no free ports", fault);
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public double measure(double seconds) {
    children.forEach(child -> child.tell("go peer " + seconds));
    return children.stream().mapToDouble(child -> Double.parseDouble(child.answer())).sum();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(children);
  }
}
