package dev.starling.measure;

import dev.starling.learning.Learner;

/**
 * The gossip rate that learners achieve under back-pressure from links and lanes, summed over
 * learners and, for a time average, over samples. See {@link
 * dev.starling.gossiprate.BackPressureLimiter}. Immutable.
 *
 * @param learners number of learners sampled
 * @param clamped how many of them are limited by back-pressure
 * @param rateSum sum of the achieved rates, in pushes per second
 * @param predicting number of learners with a staleness prediction, which requires the complete
 *     graph and gossip to have started
 * @param inverseSum sum of the reciprocals of their predicted staleness, per update
 * @param anchors the sums over the learners that have an anchor
 */
public record AchievedGossip(
    long learners,
    long clamped,
    double rateSum,
    long predicting,
    double inverseSum,
    Anchors anchors) {
  /** The empty sum. */
  public static final AchievedGossip NONE = new AchievedGossip(0, 0, 0, 0, 0, new Anchors(0, 0, 0));

  /** Returns this sum with one more learner sampled. */
  public AchievedGossip plus(Learner learner) {
    double predicted = learner.gossip().predictedStaleness();
    boolean predicts =
        Double.isFinite(predicted) && (predicted > 0 || learner.gossip().updateRate() > 0);
    return new AchievedGossip(
        learners + 1,
        clamped + (learner.gossip().isClamped() ? 1 : 0),
        rateSum + learner.gossip().clampedRate(),
        predicting + (predicts ? 1 : 0),
        inverseSum + (predicts ? 1 / predicted : 0),
        Double.isNaN(learner.anchorLagUpdates())
            ? anchors
            : anchors.plus(new Anchors(1, learner.anchorLagUpdates(), learner.pendingSteps())));
  }

  /** Returns the sum with samples of other learners at the same time. */
  public AchievedGossip plus(AchievedGossip more) {
    return plus(more, inverseSum + more.inverseSum);
  }

  /** Returns the sum with a later sample; its prediction is the arithmetic mean over time. */
  public AchievedGossip plusLater(AchievedGossip later) {
    if (predicting == 0 || later.predicting == 0) {
      return plus(later);
    }
    double count = predicting + later.predicting;
    double sum = predicting * predictedStaleness() + later.predicting * later.predictedStaleness();
    return plus(later, count * count / sum);
  }

  private AchievedGossip plus(AchievedGossip more, double newInverseSum) {
    return new AchievedGossip(
        learners + more.learners,
        clamped + more.clamped,
        rateSum + more.rateSum,
        predicting + more.predicting,
        newInverseSum,
        anchors.plus(more.anchors));
  }

  /** Returns the fraction of learners limited by back-pressure; NaN if empty. */
  public double clampedShare() {
    return (double) clamped / learners;
  }

  /** Returns the mean achieved gossip rate λ; NaN if empty. */
  public double rate() {
    return rateSum / learners;
  }

  /**
   * Returns the predicted staleness in updates; NaN if no learner has a prediction. Each learner
   * predicts as if all behaved like it, in inverse proportion to the rate at which it spreads
   * updates. Those rates add up, so the learners' predictions are combined by their harmonic mean.
   */
  public double predictedStaleness() {
    return predicting / inverseSum;
  }

  /**
   * Sums over the sampled learners of anchored gossip.
   *
   * @param lagSum sum of the anchors' lags, in updates
   * @param pendingSum sum of the pending steps
   */
  public record Anchors(long learners, double lagSum, double pendingSum) {
    Anchors plus(Anchors more) {
      return new Anchors(
          learners + more.learners, lagSum + more.lagSum, pendingSum + more.pendingSum);
    }
  }
}
