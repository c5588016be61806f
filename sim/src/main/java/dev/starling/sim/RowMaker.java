package dev.starling.sim;

import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.LastLearners;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.StalenessSum;
import dev.starling.measure.StalenessSummary;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSample;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.version.Version;
import java.util.List;
import java.util.LongSummaryStatistics;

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
    StalenessSum sumBefore = lastSum;
    lastSum = meter.sum();
    LongSummaryStatistics updates =
        cluster.live().stream()
            .mapToLong(id -> Version.count(cluster.learner(id).versions().own()))
            .summaryStatistics();
    int live = (int) updates.getCount();
    double updateRate = now.updateRateSince(before);
    double gossipRate = now.gossipRateSince(before);
    return MetricsRow.of(
        new MetricsSample(
            now.seconds(),
            updates.getAverage(),
            live == 0 ? 0 : updates.getMin(),
            live == 0 ? 0 : updates.getMax(),
            updateRate,
            gossipRate,
            law.among(live).requiredGossipRate(updateRate),
            scoring.accuracy(),
            scoring.loss(),
            scoring.consensusRms(),
            run.learners() == 1 ? null : exact,
            now.localStalenessSince(before),
            law.among(live).staleness(updateRate, gossipRate),
            lastSum.meanSince(sumBefore),
            stalest,
            slowest,
            law.gossips(),
            now.totals(),
            carried(),
            MetricsSample.RealTime.NONE));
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

  /** What the network carries of the gossip that the live learners ask for at this moment. */
  AchievedGossip carried() {
    AchievedGossip carried = AchievedGossip.NONE;
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      carried = carried.plus(cluster.learner(id));
    }
    return carried;
  }
}
