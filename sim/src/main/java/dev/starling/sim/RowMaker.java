package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LastLearners;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.StalenessSum;
import dev.starling.measure.StalenessSummary;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.summary.Clamp;
import dev.starling.version.Version;
import java.util.List;

/** Turns what was measured into rows of metrics, rates since the last one. Used by one thread. */
final class RowMaker {
  private final RunDescription run;
  private final RunLaw law;
  private final VirtualCluster cluster;
  private final StalenessMeter meter;
  private final Scoring scoring;
  private CounterSnapshot last;
  private LearnerDiagnosis stalest = LearnerDiagnosis.NONE;
  private LearnerDiagnosis slowest = LearnerDiagnosis.NONE;
  private double[] byHolder = {};
  private StalenessSum lastSum = StalenessSum.NONE;

  RowMaker(RunDescription run, VirtualCluster cluster, StalenessMeter meter, Scoring scoring) {
    this.run = run;
    law = RunLaw.of(run);
    this.cluster = cluster;
    this.meter = meter;
    this.scoring = scoring;
    last = cluster.snapshot();
  }

  /** The row of this moment; the learners have just been scored. */
  MetricsRow next() {
    CounterSnapshot now = cluster.snapshot();
    CounterSnapshot before = last;
    last = now;
    StalenessSummary exact = meter.summary();
    byHolder = exact.byHolder();
    if (!meter.isClosed() || !slowest.isKnown()) {
      diagnose(exact);
    }
    return new MetricsRow(
        now.seconds(),
        updates(now, before),
        scoring.accuracy(),
        scoring.loss(),
        scoring.consensusRms(),
        run.learners() == 1 ? null : staleness(exact, now, before),
        law.gossips() ? gossip(now, before) : null,
        null,
        null);
  }

  /** The stalest learner, as of the last row in which all trained. */
  LearnerDiagnosis stalest() {
    return stalest;
  }

  /** The slowest learner, as of the last row in which all trained. */
  LearnerDiagnosis slowest() {
    return slowest;
  }

  /** Who was behind the others in the last row. */
  LastLearners last() {
    return new LastLearners(scoring.worst(), slowest, stalest, byHolder);
  }

  private void diagnose(StalenessSummary exact) {
    List<LearnerActivity> activities =
        cluster.activities(
            id -> run.clock().updateRate() * run.clock().speedOf(id, run.learners()));
    stalest = LearnerDiagnosis.stalest(activities, exact.byHolder());
    slowest = LearnerDiagnosis.slowest(activities, exact.byHolder());
  }

  private MetricsRow.Updates updates(CounterSnapshot now, CounterSnapshot before) {
    long least = Long.MAX_VALUE;
    long most = 0;
    double sum = 0;
    int live = live();
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      Learner learner = cluster.learner(id);
      long made = Version.count(learner.versions().own());
      least = Math.min(least, made);
      most = Math.max(most, made);
      sum += made;
    }
    return new MetricsRow.Updates(
        live == 0 ? 0 : sum / live,
        live == 0 ? 0 : least,
        most,
        now.updateRateSince(before),
        null,
        slowest.isKnown() ? (Integer) slowest.learner() : null);
  }

  /** n: learners that are there now. */
  private int live() {
    return cluster.live().cardinality();
  }

  private MetricsRow.Staleness staleness(
      StalenessSummary summary, CounterSnapshot now, CounterSnapshot before) {
    double gossipRate = now.gossipRateSince(before);
    StalenessSum sumBefore = lastSum;
    lastSum = meter.sum();
    return MetricsRow.Staleness.of(
        summary,
        now.localStalenessSince(before),
        law.among(live()).staleness(now.updateRateSince(before), gossipRate),
        stalest,
        lastSum.meanSince(sumBefore));
  }

  private MetricsRow.Gossip gossip(CounterSnapshot now, CounterSnapshot before) {
    CounterTotals totals = now.totals();
    return new MetricsRow.Gossip(
        now.gossipRateSince(before),
        law.among(live()).requiredGossipRate(now.updateRateSince(before)),
        totals.get(LaneCounter.BYTES_SENT),
        totals.get(LearnerCounter.PUSHES_SENT),
        totals.get(LearnerCounter.PUSHES_MIXED),
        totals.get(LearnerCounter.PUSHES_PARTIAL),
        totals.pushesLost(),
        totals.get(LearnerCounter.PUSHES_BUSY),
        totals.droppedFrames(),
        null,
        Clamp.of(carried()));
  }

  /** What the network carries of the gossip that the live learners ask for at this moment. */
  AchievedGossip carried() {
    AchievedGossip carried = AchievedGossip.NONE;
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      carried = carried.plus(cluster.learner(id));
    }
    return carried;
  }
}
