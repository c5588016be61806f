package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.starling.measure.AchievedGossip;

/**
 * Back-pressure on gossip from links and lanes.
 *
 * @param share fraction of learners and of time under back-pressure, 0 to 1
 * @param carriedRate achieved gossip rate λ, in pushes per second and learner
 * @param predictedStaleness mean staleness that the learners predict for that rate, in updates;
 *     null off the complete graph
 */
public record Clamp(double share, Double carriedRate, Double predictedStaleness) {
  /** Back-pressure below this share is transient, and causes no warning. */
  private static final double WORTH_TELLING = 0.1;

  public Clamp {
    carriedRate = Finite.orNull(carriedRate);
    predictedStaleness = Finite.orNull(predictedStaleness);
  }

  /** Returns null if no learner was sampled. */
  public static Clamp of(AchievedGossip carried) {
    return carried.learners() == 0
        ? null
        : new Clamp(carried.clampedShare(), carried.rate(), carried.predictedStaleness());
  }

  /** Returns null if no learner was ever under back-pressure. */
  public static Clamp everHeld(AchievedGossip carried) {
    return carried.clamped() == 0 ? null : of(carried);
  }

  /** Returns whether the back-pressure warrants a warning. */
  @JsonIgnore
  public boolean isWorthTelling() {
    return share >= WORTH_TELLING;
  }
}
