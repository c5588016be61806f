package dev.starling.ops.bench.simulation;

import dev.starling.ops.bench.comparison.LoopContender;
import dev.starling.sim.staleness.MeasuringWindow;
import dev.starling.sim.staleness.StalenessEngine;
import dev.starling.sim.staleness.StalenessExperiment;

/** Starling's version engine at λ = ln n. Used by one thread. */
final class VersionEngine extends LoopContender {
  private static final double EVENTS_PER_CALL = 10_000;
  private static final double LONG_ENOUGH = 1e6;

  private final StalenessEngine engine;
  private final double step;

  VersionEngine(String name, int learners) {
    super(name);
    double lambda = StrictMath.log(learners);
    engine =
        new StalenessEngine(
            StalenessExperiment.push(learners, lambda)
                .withWindow(new MeasuringWindow(LONG_ENOUGH, 1, 1)));
    step = EVENTS_PER_CALL / (learners * lambda);
  }

  @Override
  protected double runBatch() {
    long before = engine.gossipEvents();
    engine.advanceUntil(engine.now() + step);
    return engine.gossipEvents() - before;
  }
}
