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
    List<Comparison> comparisons = new ArrayList<>();
    for (TransferCase each : TransferCase.all(pace)) {
      comparisons.add(
          new Comparison(
              each.name(),
              "bytes of model/s",
              () -> contenders(each, pace),
              "the media driver's flow control; then copy, check, scale and add"));
    }
    return comparisons;
  }

  private static List<Contender> contenders(TransferCase which, Pace pace) {
    List<Contender> all = new ArrayList<>();
    all.add(which.on(NodeGroup.overIpc(which.images(), 2), false));
    BarePair bare = BarePair.overIpc(which.parameters());
    all.add(bare.as(Contender.BARE, "both", "both"));
    all.add(bare.as("bare loop, one way", "send", "receive"));
    all.add(bare.as("raw Aeron, one way", "publish", "poll"));
    all.add(new BareMixing("memcpy, one thread", which.parameters(), false));
    all.add(new BareMixing("sscal + saxpy, one thread", which.parameters(), true));
    if (!pace.small()) {
      PeerPair.overArtery(which.parameters()).ifPresent(all::add);
      all.add(PeerPair.overTcp(which.parameters()));
    }
    return all;
  }
}
