package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.starling.measure.AchievedGossip;

/**
 * Back-pressure on gossip from links and lanes.
 *
 * <p>The predicted staleness is the harmonic mean of the learners' predictions, averaged over time.
 *
 * @param share fraction of learners and of time under back-pressure, 0 to 1
 * @param carriedRate achieved gossip rate λ, in pushes per second and learner
 * @param predictedStaleness mean staleness that the learners predict for that rate, in updates;
 *     null off the complete graph
 */
public record Clamp(double share, Double carriedRate, Double predictedStaleness) {
  /** Back-pressure below this share is transient, and causes no warning. */
  public static final double SIGNIFICANT_SHARE = 0.1;

  public Clamp {
    carriedRate = Finite.orNull(carriedRate);
    predictedStaleness = Finite.orNull(predictedStaleness);
  }

  /** Returns null if no learner was sampled. */
  public static Clamp of(AchievedGossip achieved) {
    return achieved.learners() == 0
        ? null
        : new Clamp(achieved.clampedShare(), achieved.rate(), achieved.predictedStaleness());
  }

  /** Returns null if no learner was ever under back-pressure. */
  public static Clamp ifEverLimited(AchievedGossip achieved) {
    return achieved.clamped() == 0 ? null : of(achieved);
  }

  /** Returns whether the back-pressure warrants a warning. */
  @JsonIgnore
  public boolean isSignificant() {
    return share >= SIGNIFICANT_SHARE;
  }
}
