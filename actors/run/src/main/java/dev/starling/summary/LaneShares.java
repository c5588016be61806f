package dev.starling.summary;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;

/**
 * The shares of their time that lanes (worker threads) spent on each activity after the burn-in, or
 * else over the whole run. The remainder went into mailboxes and the duty cycle itself.
 *
 * @param count number of lanes
 * @param step computing mini-batches
 * @param poll receiving and mixing
 * @param send gossip ticks and sending
 * @param evaluation evaluating models
 * @param idle waiting for work or for the transport
 */
public record LaneShares(
    int count, double step, double poll, double send, double evaluation, double idle) {

  /** Returns null if no lane has reported its time. */
  static LaneShares of(RunMeasurements measured) {
    CounterTotals totals =
        measured.window().isEmpty() ? measured.totals() : measured.window().totals();
    double laneNs = totals.get(LaneCounter.LANE_NS);
    if (laneNs == 0) {
      return null;
    }
    return new LaneShares(
        measured.last().lanes(),
        totals.get(LaneCounter.STEP_NS) / laneNs,
        totals.get(LaneCounter.POLL_NS) / laneNs,
        totals.get(LaneCounter.SEND_NS) / laneNs,
        totals.get(LaneCounter.EVALUATION_NS) / laneNs,
        (totals.get(LaneCounter.IDLE_NS) + totals.get(LaneCounter.HELD_BACK_NS)) / laneNs);
  }
}
