package dev.starling.summary;

import dev.starling.measure.AchievedGossip;

/**
 * The two delays that anchored gossip adds to staleness, which is measured for the pushed model.
 * Both are means over learners and time.
 *
 * @param lagUpdates own updates by which the anchor trails the pushed models; each learner derives
 *     it from its averaging weight and the rate at which it receives models
 * @param pendingSteps own steps that a learner has computed but not yet applied to its pushed model
 */
public record AnchorSummary(double lagUpdates, double pendingSteps) {

  /** Returns null if no learner with an anchor was sampled. */
  static AnchorSummary of(RunMeasurements measured) {
    AchievedGossip window = measured.window().achieved();
    AchievedGossip.Anchors sums =
        (window.learners() > 0 ? window : measured.last().achieved()).anchors();
    return sums.learners() == 0
        ? null
        : new AnchorSummary(sums.lagSum() / sums.learners(), sums.pendingSum() / sums.learners());
  }
}
