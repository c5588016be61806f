package dev.starling.summary;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;

/**
 * What the lanes spent their time on after the burn-in, as shares of it. What is left of 1 went
 * into mailboxes and duty cycles.
 *
 * @param count of lanes
 * @param step in mini-batches
 * @param poll in receiving and mixing
 * @param send in gossip ticks and sending
 * @param evaluation in scoring models
 * @param idle with nothing to do
 */
public record LaneShares(
    int count, double step, double poll, double send, double evaluation, double idle) {

  static LaneShares of(RunMeasurements measured) {
    CounterTotals totals = measured.window().totals();
    double laneNs = totals.get(LaneCounter.LANE_NS);
    return new LaneShares(
        measured.last().lanes(),
        totals.get(LaneCounter.STEP_NS) / laneNs,
        totals.get(LaneCounter.POLL_NS) / laneNs,
        totals.get(LaneCounter.SEND_NS) / laneNs,
        totals.get(LaneCounter.EVALUATION_NS) / laneNs,
        (totals.get(LaneCounter.IDLE_NS) + totals.get(LaneCounter.HELD_BACK_NS)) / laneNs);
  }
}
