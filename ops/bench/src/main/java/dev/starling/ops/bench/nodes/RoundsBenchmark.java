package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import java.util.ArrayList;
import java.util.List;

/** Synchronous algorithms end to end: one learner per JVM, mixing after every step. */
public final class RoundsBenchmark implements Benchmark {
  private static final int CLASSES = 10;
  private static final int BATCH = 32;
  private static final int TESTS = 100;

  @Override
  public String name() {
    return "rounds";
  }

  @Override
  public String title() {
    return "two and four JVMs over IPC, one learner each, batch " + BATCH + ", mixing at each step";
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    List<Comparison> all = new ArrayList<>();
    for (int nodes : pace.small() ? List.of(2) : List.of(2, 4)) {
      all.add(comparison(pace, nodes, "dsgd", GlooGroup.Mixing.RING, "neighbours on a ring"));
      all.add(comparison(pace, nodes, "psgd", GlooGroup.Mixing.ALL, "the mean of all"));
    }
    return all;
  }

  private static Comparison comparison(
      Pace pace, int nodes, String algorithm, GlooGroup.Mixing mixing, String with) {
    int side = pace.size(28, 5);
    int hidden = pace.size(100, 4);
    int parameters = (side * side + 1) * hidden + (hidden + 1) * CLASSES;
    var data = new GeneratedImages.Shape(pace.size(60_000, 200), TESTS, side);
    return new Comparison(
        String.format("%s, %d JVMs, %,d parameters", algorithm, nodes, parameters),
        "steps/s of all, each mixed with " + with,
        () -> {
          List<Contender> all = new ArrayList<>();
          all.add(new MixingNodes(NodeGroup.overIpc(data, nodes), algorithm, hidden, BATCH));
          if (!pace.small()) {
            GlooGroup.start(nodes, mixing, data.samples(), side * side, hidden, BATCH)
                .ifPresent(all::add);
          }
          return all;
        },
        "the SGD step, and context switches between processes that wait for each other");
  }

  /** Starling's contender: learners that step as fast as the synchronous rounds allow. */
  private record MixingNodes(NodeGroup nodes, String algorithm, int hidden, int batch)
      implements Contender {
    @Override
    public String name() {
      return STARLING;
    }

    @Override
    public double measure(double seconds) {
      return nodes
          .run(
              List.of(
                  "run.model=mlp:" + hidden,
                  "run.topology=ring",
                  "algorithm.name=" + algorithm,
                  "steps.batch=" + batch,
                  "steps.size=0.001"),
              seconds)
          .steps();
    }

    @Override
    public String note() {
      return nodes.note();
    }

    @Override
    public void close() {
      nodes.close();
    }
  }
}
