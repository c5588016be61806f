package dev.starling.metrics;

import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.StalenessSummary;
import dev.starling.summary.Spread;

/**
 * The state of a running run at one evaluation, in the same form from the simulator and from a
 * cluster. Each {@link MetricsColumn} derives its cell from it. An unknown number is NaN.
 *
 * @param seconds run time, in the host's time
 * @param updateRate updates per second and learner since the previous sample
 * @param gossipRate fully mixed pushes per second and learner since the previous sample
 * @param gossipRateRequired the rate that the staleness target requires at {@code updateRate}
 * @param accuracy validation accuracy over learners; null for regression or without scores
 * @param loss validation loss over learners; null without scores
 * @param staleness exact staleness so far; null for a single learner
 * @param stalenessLocal mean of the learners' own samples since the previous sample
 * @param stalenessLaw the analytical prediction for the two rates
 * @param stalenessRecent mean exact staleness since the previous sample
 * @param gossips whether the learners of this run ever push
 * @param totals counts since the start
 * @param carried the back-pressure on gossip at this moment
 */
public record MetricsSample(
    double seconds,
    double updatesMean,
    long updatesMin,
    long updatesMax,
    double updateRate,
    double gossipRate,
    double gossipRateRequired,
    Spread accuracy,
    Spread loss,
    double consensusRms,
    StalenessSummary staleness,
    double stalenessLocal,
    double stalenessLaw,
    double stalenessRecent,
    LearnerDiagnosis stalest,
    LearnerDiagnosis slowest,
    boolean gossips,
    CounterTotals totals,
    AchievedGossip carried,
    RealTime realTime) {

  /**
   * The measurements that exist only in real time.
   *
   * @param laneBusy share of its time that a lane has worked, over lanes; null if unknown
   */
  public record RealTime(
      double updateLateMsP99, double pushLateMsP99, Spread laneBusy, MetricsRow.Memory memory) {
    /** The values of a simulation. */
    public static final RealTime NONE =
        new RealTime(Double.NaN, Double.NaN, null, new MetricsRow.Memory(null, null));
  }
}
