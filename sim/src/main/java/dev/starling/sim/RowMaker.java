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

/** Fills a {@link MetricsSample} at each evaluation of a simulation. Used by one thread. */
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

  /** Returns the current row; the learners must just have been evaluated. */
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

  /** Returns the stalest learner of the last row in which all learners trained. */
  LearnerDiagnosis stalest() {
    return stalest;
  }

  /** Returns the slowest learner of the last row in which all learners trained. */
  LearnerDiagnosis slowest() {
    return slowest;
  }

  /** Returns the worst, slowest and stalest learners of the last row. */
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

  /** Returns the current back-pressure on the gossip of the live learners. */
  AchievedGossip carried() {
    AchievedGossip carried = AchievedGossip.NONE;
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      carried = carried.plus(cluster.learner(id));
    }
    return carried;
  }
}
