package dev.starling.ops.bench;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.lan.LanBenchmark;
import dev.starling.ops.bench.lan.ScalingBenchmark;
import dev.starling.ops.bench.nodes.GossipBenchmark;
import dev.starling.ops.bench.nodes.LanTransferBenchmark;
import dev.starling.ops.bench.nodes.TransferBenchmark;
import dev.starling.ops.bench.nodes.UdpTransferBenchmark;
import dev.starling.ops.bench.simulation.GrowthBenchmark;
import dev.starling.ops.bench.training.LeNetBenchmark;
import dev.starling.ops.bench.training.SgdBenchmark;
import java.util.List;
import java.util.stream.Collectors;

/** Registry of the available benchmarks. */
final class BenchCatalogue {
  private static final List<Benchmark> ALL =
      List.of(
          new TransferBenchmark(),
          new UdpTransferBenchmark(),
          new LanTransferBenchmark(),
          new GossipBenchmark(),
          new SgdBenchmark(),
          new LeNetBenchmark(),
          new GrowthBenchmark(),
          new LanBenchmark(),
          new ScalingBenchmark());

  private BenchCatalogue() {}

  static List<Benchmark> all() {
    return ALL;
  }

  /**
   * Returns the named benchmarks, or those that run by default if {@code names} is empty.
   *
   * @throws IllegalArgumentException if a name is unknown
   */
  static List<Benchmark> named(List<String> names) {
    return names.isEmpty()
        ? ALL.stream().filter(Benchmark::runsByDefault).toList()
        : names.stream().map(BenchCatalogue::named).toList();
  }

  private static Benchmark named(String name) {
    String names = ALL.stream().map(Benchmark::name).collect(Collectors.joining(", "));
    return ALL.stream()
        .filter(benchmark -> benchmark.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no benchmark \"%s\"; choose %s".formatted(name, names)));
  }
}
