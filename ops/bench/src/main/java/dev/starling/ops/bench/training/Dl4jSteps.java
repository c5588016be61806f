package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.PeerClasses;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Baseline: single-threaded DL4J training in a child JVM. Available only if it has been built. */
final class Dl4jSteps implements Contender {
  static final String NAME = "DL4J";

  private static final String MAIN = "dev.starling.peers.Dl4jPeer";

  private final ChildJvm child;

  private Dl4jSteps(ChildJvm child) {
    this.child = child;
  }

  /**
   * Starts and warms up the baseline. If it is not built, prints a notice on standard error and
   * returns empty.
   */
  static Optional<Dl4jSteps> start(DataSet data, int hidden, int batch) {
    List<String> arguments =
        Stream.of(batch, hidden, data.features(), data.classes(), data.size())
            .map(String::valueOf)
            .toList();
    return PeerClasses.classPath(NAME)
        .map(
            classPath -> {
              ChildJvm child = ChildJvm.start(MAIN, classPath, arguments);
              child.answer();
              return new Dl4jSteps(child);
            });
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public double measure(double seconds) {
    return Double.parseDouble(child.ask("go peer " + seconds));
  }

  @Override
  public void close() {
    child.close();
  }
}
