package dev.starling.sim.experiment;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Sweep engine backed by the version-only staleness simulator. Stateless. */
final class StalenessSweep implements SweepEngine {
  private static final List<SweepCheck> CHECKS =
      List.of(
          new SweepCheck(
              "coverage", "fraction of pairs in which the holder has an update of the origin"),
          new SweepCheck("first_half", "mean staleness in the first half of the window (updates)"),
          new SweepCheck(
              "second_half",
              "mean staleness in the second half; equals first_half if the burn-in was long enough"),
          new SweepCheck("gossip_events", "ticks of the gossip clocks, burn-in included"));

  @Override
  public List<SweepKey> keys(Set<String> mentioned) {
    return List.of(StalenessKey.values());
  }

  @Override
  public String learnersKey() {
    return StalenessKey.LEARNERS.key();
  }

  @Override
  public List<SweptFigure> figures() {
    return List.of(StalenessFigure.values());
  }

  @Override
  public List<SweepCheck> checks() {
    return CHECKS;
  }

  @Override
  public Trial trial(PointSettings settings, long seed, Set<SweptFigure> wanted) {
    boolean ages =
        Stream.of(StalenessFigure.values())
            .anyMatch(figure -> figure.needsAges() && wanted.contains(figure));
    return new StalenessReader(settings, seed, ages).trial();
  }
}
