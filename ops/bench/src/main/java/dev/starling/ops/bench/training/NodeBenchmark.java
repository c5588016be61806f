package dev.starling.ops.bench.training;

import dev.starling.config.RunConfig;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.training.MeasuredNode.Done;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Measures the time and allocation overhead of running learners as sharded actors on a lane. */
public final class NodeBenchmark extends Benchmark {
  private static final String PLAIN = "plain gossip";
  private static final int LEARNERS = 4;
  private static final double HARMONIC = 1 + 1 / 2.0 + 1 / 3.0;

  public NodeBenchmark() {
    super(
        "node",
        LEARNERS + " sharded learners on one lane at λ = r·H(n−1), MLP of 196-100-10, batch 32");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    RunDescription run = describe(pace.size(100, 4), "gossip");
    RunDescription anchored = describe(pace.size(100, 4), "anchored-gossip");
    return List.of(
        new Comparison(
            "SGD and gossip",
            "steps/s",
            () ->
                List.of(
                    node(Contender.STARLING, run, Done::stepsPerSecond),
                    new BareTraining(run, HARMONIC)),
            "the SGD steps and mixes, plus clocks, frames and one mailbox run per step"),
        new Comparison(
            "anchored gossip",
            "steps/s",
            () ->
                List.of(
                    node(Contender.STARLING, anchored, Done::stepsPerSecond),
                    node(PLAIN, run, Done::stepsPerSecond)),
            "each step and each mix also reads and writes the anchor and the pending steps"),
        new Comparison(
            "heap allocated by the lanes",
            "bytes/update",
            () -> List.of(node(Contender.STARLING, run, Done::laneBytesPerUpdate)),
            "the actors' mailbox, one message per mini-batch: frames allocate nothing"),
        new Comparison(
            "heap allocated by all threads",
            "bytes/update",
            () -> List.of(node(Contender.STARLING, run, Done::allBytesPerUpdate)),
            "the same mailbox"));
  }

  private static Contender node(String name, RunDescription run, ToDoubleFunction<Done> figure) {
    return new Contender(name) {
      private String note = "";

      @Override
      public double measure(double seconds) {
        try (MeasuredNode node = MeasuredNode.start(run, 1)) {
          Done done = node.during(seconds);
          note = String.format(Locale.ROOT, "%.2f pushes per step", done.pushesPerStep());
          return figure.applyAsDouble(done);
        }
      }

      @Override
      public String note() {
        return note;
      }
    };
  }

  /**
   * Describes the run. Rate feedback is off, because it would push more often than the staleness
   * law prescribes and than the bare loop does.
   */
  private static RunDescription describe(int hidden, String algorithm) {
    return RunConfig.load(
            Optional.empty(),
            List.of(
                "run.learners=" + LEARNERS,
                "algorithm.name=" + algorithm,
                "data.split=iid",
                "steps.size=0.3",
                "run.model=mlp:" + hidden,
                "steps.batch=32",
                "gossip.feedback=false",
                "run.updates=0",
                "run.seconds=36000",
                "measuring.evaluation=3600s"))
        .describe("bench");
  }
}
