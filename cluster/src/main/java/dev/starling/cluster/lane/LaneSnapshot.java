package dev.starling.cluster.lane;

import dev.starling.cluster.measure.LaneLog;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerActivity;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Statistics of a lane's learners at one moment, copied on the lane's thread.
 *
 * @param learners number of learners with a slot
 * @param running number of these learners that are training
 * @param quarantined number of these learners that have diverged
 * @param updatesMin fewest updates of a learner; {@link Long#MAX_VALUE} without learners
 * @param updatesMax most updates of a learner
 * @param gossipRateSum sum of the rates λ that learners ask for now, in pushes per second
 * @param networkRateSum sum of their estimates r̂ of the network's update rate, per second
 * @param carried the gossip rate that the links and the lane achieve
 * @param totals counters of the lane and of all learners that it has hosted
 * @param updateLateness in ns, paced clocks only
 * @param tickLateness of gossip ticks, in ns
 * @param activities activity of each learner
 */
public record LaneSnapshot(
    int learners,
    int running,
    int quarantined,
    long updatesMin,
    long updatesMax,
    double gossipRateSum,
    double networkRateSum,
    AchievedGossip carried,
    CounterTotals totals,
    Histogram updateLateness,
    Histogram tickLateness,
    List<LearnerActivity> activities) {

  /** Returns the fraction of time that the lane was busy; NaN before its clocks start. */
  public double busyShare() {
    long laneNs = totals.get(LaneCounter.LANE_NS);
    // The last checkpoints and evaluations count as work although the clocks have stopped.
    return laneNs == 0 ? Double.NaN : Math.min(1, (double) totals.busyNs() / laneNs);
  }

  /** Returns the snapshot of a lane without a run. */
  static LaneSnapshot empty(LaneLog log) {
    return new LaneSnapshot(
        0,
        0,
        0,
        Long.MAX_VALUE,
        0,
        0,
        0,
        AchievedGossip.NONE,
        log.copyTotals(),
        log.copyLateness(),
        log.copyTickLateness(),
        List.of());
  }

  static LaneSnapshot of(LaneRun run, LaneLog log) {
    CounterTotals totals = log.copyTotals().add(LaneCounter.LANE_NS, run.elapsedNs());
    int learners = 0;
    int running = 0;
    int quarantined = 0;
    long least = Long.MAX_VALUE;
    long most = 0;
    double gossipRates = 0;
    double networkRates = 0;
    double busyShare = run.busyShare();
    List<LearnerActivity> activities = new ArrayList<>(run.learnerSlots().size());
    AchievedGossip carried = AchievedGossip.NONE;
    for (LearnerSlot slot : run.learnerSlots().taken()) {
      Learner learner = slot.learner();
      LearnerCounters counters = learner.counters();
      learners++;
      running += learner.state() == LearnerState.RUNNING ? 1 : 0;
      quarantined += slot.isQuarantined() ? 1 : 0;
      least = Math.min(least, learner.updatesMade());
      most = Math.max(most, learner.updatesMade());
      gossipRates += learner.gossipRate();
      networkRates += learner.networkUpdateRate();
      carried = carried.plus(learner);
      totals.addAll(counters).addAll(learner.draws()).add(LaneCounter.LEARNER_NS, slot.thereNs());
      activities.add(slot.activity(busyShare));
    }
    return new LaneSnapshot(
        learners,
        running,
        quarantined,
        least,
        most,
        gossipRates,
        networkRates,
        carried,
        totals,
        log.copyLateness(),
        log.copyTickLateness(),
        activities);
  }
}
