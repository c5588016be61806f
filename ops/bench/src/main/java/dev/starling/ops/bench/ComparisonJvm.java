package dev.starling.ops.bench;

import dev.starling.ops.bench.child.Orders;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Interleaving;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.ChildProcess;
import dev.starling.ops.bench.process.TemporaryFiles;
import dev.starling.platform.Daemons;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * Runs a comparison in a forked JVM to avoid JIT profile pollution: code that ran earlier affects
 * inlining, and with it up to half of the throughput. Stateless.
 */
final class ComparisonJvm {

  private ComparisonJvm() {}

  /**
   * Forks a JVM, runs the comparison in it and collects the result.
   *
   * @param index position of {@code comparison} in its benchmark
   */
  static ComparisonResult measure(String benchmark, Comparison comparison, int index, Pace pace) {
    try (ChildProcess child =
        ChildJvm.startWithInheritedErrors(
            ComparisonJvm.class, benchmark, index, pace.rounds(), pace.seconds())) {
      ComparisonResult.Line[] lines = Orders.decode(child.answer(), ComparisonResult.Line[].class);
      return new ComparisonResult(benchmark, comparison, List.of(lines));
    }
  }

  /**
   * Runs one comparison and replies with each contender's measurements.
   *
   * @param arguments benchmark name, index of the comparison, rounds, seconds
   */
  public static void main(String[] arguments) {
    endWithParent();
    // Ctrl-C in a terminal reaches this process, too.
    Runtime.getRuntime().addShutdownHook(new Thread(TemporaryFiles::removeAll, "tidying"));
    Benchmark benchmark = BenchCatalogue.named(List.of(arguments[0])).get(0);
    Pace pace =
        benchmark.pace(
            Optional.of(Integer.parseInt(arguments[2])),
            Optional.of(Double.parseDouble(arguments[3])));
    Comparison comparison = benchmark.comparisons(pace).get(Integer.parseInt(arguments[1]));
    Orders.answer(Orders.encode(Interleaving.measure(comparison, pace)));
    System.exit(0);
  }

  /**
   * Halts this JVM at EOF on standard input, the only signal that the parent sends. This JVM's own
   * children then see EOF too.
   */
  private static void endWithParent() {
    Daemons.start(
        "parent-watch",
        () -> {
          try {
            System.in.transferTo(OutputStream.nullOutputStream());
          } catch (IOException broken) {
            // A broken pipe counts as EOF.
          }
          TemporaryFiles.removeAll();
          Runtime.getRuntime().halt(1);
        });
  }
}
