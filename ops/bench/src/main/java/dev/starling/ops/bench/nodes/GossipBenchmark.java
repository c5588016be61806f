package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.SimpleContender;
import java.util.ArrayList;
import java.util.List;

/** SGD with gossip end to end: two JVMs with a learner each, one push of the model per step. */
public final class GossipBenchmark extends Benchmark {

  public GossipBenchmark() {
    super(
        "gossip",
        "two JVMs over IPC, one learner each, batch %d, a push of the model per step"
            .formatted(SteppingCase.BATCH));
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    SteppingCase which = SteppingCase.of(pace);
    return List.of(
        new Comparison(
            String.format("MLP of %,d parameters", which.parameters()),
            "steps/s of both, each with a push mixed",
            () -> contenders(which, pace),
            "the SGD step, plus two finiteness checks, a copy and a mix of the whole model"));
  }

  private static List<Contender> contenders(SteppingCase which, Pace pace) {
    List<Contender> all = new ArrayList<>();
    NodeGroup nodes = NodeGroup.overIpc(which.images(), 2);
    all.add(new SteppingPair(nodes, which));
    List<String> alone =
        which.keys("algorithm.name=gossip", "gossip.capacity=fixed", "gossip.rate=0");
    all.add(
        new SimpleContender(
            "gossip off", seconds -> nodes.run(alone, false, seconds).steps(), () -> "", nodes));
    if (!pace.small()) {
      which.overGloo().ifPresent(all::add);
    }
    return all;
  }
}
