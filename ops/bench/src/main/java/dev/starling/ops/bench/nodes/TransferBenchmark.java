package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures bidirectional model-transfer throughput between the learners of two JVMs over IPC. The
 * update rate is so low that practically no SGD step runs.
 */
public final class TransferBenchmark extends Benchmark {
  public TransferBenchmark() {
    super(
        "transfer",
        "model throughput between two JVMs over IPC, including mixing, in both directions"
            + " at once");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    String limit = "the media driver's flow control; then copy, check, scale and add";
    return TransferCase.all(pace).stream()
        .map(each ->
            new Comparison(each.name(), "bytes of model/s", () -> contenders(each, pace), limit))
        .toList();
  }

  private static List<Contender> contenders(TransferCase which, Pace pace) {
    List<Contender> all = new ArrayList<>();
    all.add(which.on(NodeGroup.overIpc(which.images(), 2), false));
    all.add(BarePair.overIpc(which.parameters()));
    if (!pace.small()) {
      PeerPair.overArtery(which.parameters()).ifPresent(all::add);
      all.add(PeerPair.overTcp(which.parameters()));
    }
    return all;
  }
}
