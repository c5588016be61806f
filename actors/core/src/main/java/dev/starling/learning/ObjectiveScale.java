package dev.starling.learning;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.Objective;

/**
 * The learning-rate multiplier that makes the learners jointly minimise the pooled loss, in which
 * all samples have equal weight. It is a learner's share of the samples divided by its share of the
 * updates,
 *
 * <pre>  scale = min(cap, (m/m̄)·(r̄/r)/s)</pre>
 *
 * <p>where m is the learner's sample count, m̄ the mean over learners, s its {@link
 * Objective#frequency}, and r̄/r the estimate of {@link UpdateRateEstimator}. Without the scale,
 * fast learners and small partitions bias the consensus model toward their data: two groups at
 * rates 0.5 and 1.5 with optima −1 and +1 settle at 0.5 instead of 0 (our derivation, simulated). A
 * learner that hears from no peer and is given no m̄ has a scale of exactly 1. Used by one thread.
 *
 * <p>The cap is 8, so very slow learners count a little less than they should. Anchored gossip
 * raises it to at most 40, because it spreads a long step over time. Primal gossip does not scale
 * its steps, because IID partitions share one objective.
 */
public final class ObjectiveScale {
  private final Objective settings;
  private final boolean pooled;
  private final double shareOfSamples;
  private final double cap;
  private final boolean spansRun;
  private final UpdateRateEstimator rates;
  private final LearnerCounters counters;

  /**
   * @param spansRun whether r̄/r is taken over the whole run, and not over the latest updates
   */
  ObjectiveScale(
      Objective settings,
      int samples,
      boolean spansRun,
      UpdateRateEstimator rates,
      LearnerCounters counters) {
    this.settings = settings;
    this.pooled = settings.pooled();
    this.shareOfSamples = settings.meanSamples() == 0 ? 1 : samples / settings.meanSamples();
    this.cap = settings.scaleCap();
    this.spansRun = spansRun;
    this.rates = rates;
    this.counters = counters;
  }

  /** Prefetch hook for {@link LearnerPrefetcher}. */
  long prefetch() {
    return pooled ? 1 : 0;
  }

  /** See {@link Objective#trainsIn}. */
  boolean trainsIn(long update) {
    return settings.trainsIn(update);
  }

  /** Returns (r̄/r)/s: the mean updates per learner for each update in which this one trains. */
  double updatesPerTrainedUpdate() {
    return (spansRun ? rates.ratioOfAll() : rates.ratio()) / settings.frequency();
  }

  /** Returns the multiplier for the next update, at most {@code limit}, and counts each cap. */
  double next(double limit) {
    double lowest = Math.min(cap, limit);
    if (!pooled) {
      return 1;
    }
    double scale = shareOfSamples * updatesPerTrainedUpdate();
    if (scale > lowest) {
      counters.increment(LearnerCounter.SCALE_CAPPED);
      return lowest;
    }
    return scale;
  }
}
