package dev.starling.cluster.lane;

import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.measure.LearnerUpdates;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerGauges;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * The measurements of one lane at one moment, copied on the lane's thread.
 *
 * @param gauges the current state of the lane's learners
 * @param totals counts of the lane and of all learners that it has hosted
 * @param updateLateness lateness of paced updates, in nanoseconds
 * @param tickLateness lateness of gossip ticks, in nanoseconds
 * @param activities one entry per learner
 * @param updates one entry per learner
 */
public record LaneSnapshot(
    LearnerGauges gauges,
    CounterTotals totals,
    Histogram updateLateness,
    Histogram tickLateness,
    List<LearnerActivity> activities,
    List<LearnerUpdates> updates) {

  /** Returns the fraction of time that the lane was busy; NaN before its clocks start. */
  public double busyShare() {
    long laneNs = totals.get(LaneCounter.LANE_NS);
    // The last checkpoints and evaluations count as work although the clocks have stopped.
    return laneNs == 0 ? Double.NaN : Math.min(1, (double) totals.busyNs() / laneNs);
  }

  /** Returns the snapshot of a lane that has no run. */
  static LaneSnapshot empty(LaneLog log) {
    return new LaneSnapshot(
        LearnerGauges.NONE,
        log.copyTotals(),
        log.copyLateness(),
        log.copyTickLateness(),
        List.of(),
        List.of());
  }

  static LaneSnapshot of(LaneRun run, LaneLog log) {
    // Any report may be a node's last, so the wait must cover the same time as the total.
    CounterTotals totals =
        log.copyTotals()
            .add(LaneCounter.LANE_NS, run.elapsedNs())
            .add(LaneCounter.CORE_WAIT_NS, log.coreWaitNs());
    double busyShare = run.busyShare();
    List<LearnerActivity> activities = new ArrayList<>(run.learnerSlots().size());
    List<LearnerUpdates> updates = new ArrayList<>(run.learnerSlots().size());
    LearnerGauges gauges = LearnerGauges.NONE;
    for (LearnerSlot slot : run.learnerSlots().taken()) {
      Learner learner = slot.learner();
      LearnerCounters counters = learner.counters();
      gauges = gauges.plus(LearnerGauges.of(learner, learner.updatesMade(), slot.isQuarantined()));
      totals.addAll(counters).addAll(learner.draws()).add(LaneCounter.LEARNER_NS, slot.presentNs());
      activities.add(slot.activity(busyShare));
      updates.add(new LearnerUpdates(learner.id(), learner.updatesMade()));
    }
    return new LaneSnapshot(
        gauges, totals, log.copyLateness(), log.copyTickLateness(), activities, updates);
  }
}
