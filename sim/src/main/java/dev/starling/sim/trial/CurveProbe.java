package dev.starling.sim.trial;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.experiment.TrialCurve;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * Collects a {@link TrialCurve} from the evaluations that a run makes anyway, so it neither costs
 * time nor changes the run. Not thread-safe.
 */
final class CurveProbe {
  private final int stepsPerUpdate;
  private final List<TrialCurve.Sample> samples = new ArrayList<>();

  CurveProbe(int stepsPerUpdate) {
    this.stepsPerUpdate = stepsPerUpdate;
  }

  void look(VirtualCluster cluster, List<LearnerScore> scores) {
    // A learner that awaits a model has no score. A diverged one makes the sample NaN.
    List<LearnerScore> held =
        scores.stream().filter(each -> each.quarantined() || !Double.isNaN(each.loss())).toList();
    if (held.isEmpty()) {
      return;
    }
    DoubleSummaryStatistics percent =
        held.stream().mapToDouble(each -> 100 * each.accuracy()).summaryStatistics();
    DoubleSummaryStatistics loss =
        held.stream().mapToDouble(LearnerScore::loss).summaryStatistics();
    double updates = (double) cluster.counters().get(LearnerCounter.UPDATES) / cluster.size();
    samples.add(
        new TrialCurve.Sample(
            cluster.nowNs() / 1e9,
            updates * stepsPerUpdate,
            cluster.network().bytes() / 1e6,
            List.of(percent.getAverage(), percent.getMin(), loss.getAverage(), loss.getMax())));
  }

  /** Returns the curve; none if the run was evaluated only at its end. */
  TrialCurve curve() {
    return samples.size() < 2 ? TrialCurve.NONE : TrialCurve.thinned(samples);
  }
}
