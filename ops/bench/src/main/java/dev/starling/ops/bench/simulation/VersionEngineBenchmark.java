package dev.starling.ops.bench.simulation;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.sim.staleness.StalenessExperiment;
import java.util.List;
import java.util.Locale;

/** Measures gossip events per second on one core, in virtual time without training, at λ = ln n. */
public final class VersionEngineBenchmark extends Benchmark {
  static final int ORIGINS = StalenessExperiment.DEFAULT_TRACKED;
  private static final int FEW = 1_000;
  private static final int MANY = 1_000_000;

  public VersionEngineBenchmark() {
    super(
        "version-engine", "gossip events of the version engine, " + ORIGINS + " origins, one core");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    return List.of(
        comparison(
            pace.size(FEW, 100),
            "sampling event times, senders and receivers; the rows fit in the cache"),
        comparison(pace.size(MANY, 1_000), "cache misses: each event reads two rows of 64 bytes"));
  }

  private static Comparison comparison(int learners, String limit) {
    return new Comparison(
        String.format(Locale.ROOT, "n = %,d", learners),
        "events/s",
        () ->
            List.of(
                new VersionEngine(Contender.STARLING, learners), new BareGossip(learners, ORIGINS)),
        limit);
  }
}
