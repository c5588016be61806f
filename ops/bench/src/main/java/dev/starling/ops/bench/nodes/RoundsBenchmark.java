package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.SimpleContender;
import java.util.ArrayList;
import java.util.List;

/** Synchronous algorithms end to end: one learner per JVM, mixing after every step. */
public final class RoundsBenchmark extends Benchmark {

  public RoundsBenchmark() {
    super(
        "rounds",
        "two and four JVMs over IPC, one learner each, batch "
            + SteppingCase.BATCH
            + ", mixing at each step");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    List<Comparison> all = new ArrayList<>();
    for (int nodes : pace.small() ? List.of(2) : List.of(2, 4)) {
      all.add(comparison(pace, nodes, "dsgd", "ring", "neighbours on a ring"));
      all.add(comparison(pace, nodes, "psgd", "all", "the mean of all"));
    }
    return all;
  }

  private static Comparison comparison(
      Pace pace, int nodes, String algorithm, String mixing, String with) {
    SteppingCase which = SteppingCase.of(pace);
    return new Comparison(
        String.format("%s, %d JVMs, %,d parameters", algorithm, nodes, which.parameters()),
        "steps/s of all, each mixed with " + with,
        () -> {
          List<Contender> all = new ArrayList<>();
          NodeGroup group = NodeGroup.overIpc(which.images(), nodes);
          List<String> keys = which.keys("run.topology=ring", "algorithm.name=" + algorithm);
          all.add(
              new SimpleContender(
                  Contender.STARLING,
                  seconds -> group.run(keys, false, seconds).steps(),
                  group::note,
                  group));
          if (!pace.small()) {
            which.overGloo(nodes, mixing).ifPresent(all::add);
          }
          return all;
        },
        "the SGD step, and context switches between processes that wait for each other");
  }
}
