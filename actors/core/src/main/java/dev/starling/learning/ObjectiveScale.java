package dev.starling.learning;

import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.Objective;

/**
 * The factor of a learner's step size that makes all learners together minimise the pooled loss, in
 * which each sample counts the same: its share of the samples over its share of the updates,
 *
 * <pre>  scale = min(cap, (m/m̄)·(r̄/r))</pre>
 *
 * <p>with m its samples, m̄ the mean over learners, and r̄/r as {@link UpdateRateEstimator} sees
 * it. Without it, fast learners and small partitions pull the common model to themselves: two
 * groups at rates 0.5 and 1.5 with optima −1 and +1 settle at 0.5 instead of 0 (our derivation,
 * simulated). A learner that hears nobody and has no m̄ of others has scale 1 exactly. Used by one
 * thread.
 */
public final class ObjectiveScale {
  private final boolean pooled;
  private final double shareOfSamples;
  private final double cap;
  private final boolean hasBursts;
  private final UpdateRateEstimator rates;
  private final LearnerCounters counters;

  /**
   * @param hasBursts whether learners make updates as the machine lets them, and not at even rates
   */
  ObjectiveScale(
      Objective settings,
      int samples,
      boolean hasBursts,
      UpdateRateEstimator rates,
      LearnerCounters counters) {
    this.pooled = settings.pooled();
    this.shareOfSamples = settings.meanSamples() == 0 ? 1 : samples / settings.meanSamples();
    this.cap = settings.scaleCap();
    this.hasBursts = hasBursts;
    this.rates = rates;
    this.counters = counters;
  }

  /** For {@link LearnerPrefetcher}. */
  long prefetch() {
    return pooled ? 1 : 0;
  }

  /** The factor for the next update; counts when it is cut to the cap. */
  double next() {
    if (!pooled) {
      return 1;
    }
    double scale = shareOfSamples * (hasBursts ? rates.ratioOfAll() : rates.ratio());
    if (scale > cap) {
      counters.scaleCapped++;
      return cap;
    }
    return scale;
  }
}
