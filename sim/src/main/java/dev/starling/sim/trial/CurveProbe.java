package dev.starling.sim.trial;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.MetricSpread;
import dev.starling.measure.ScoredModels;
import dev.starling.model.Evaluation;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.ScoreFigures;
import dev.starling.sim.experiment.TrialCurve;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Collects a {@link TrialCurve} from the evaluations that a run makes anyway, and from one of the
 * mean model. It does not change the run. Not thread-safe.
 */
final class CurveProbe {
  private final RunDescription run;
  private final List<TrialCurve.Sample> samples = new ArrayList<>();

  CurveProbe(RunDescription run) {
    this.run = run;
  }

  void look(VirtualCluster cluster, ScoredModels scored, Evaluation ofMeanModel) {
    List<LearnerScore> held = ScoreFigures.withModel(scored.scores());
    if (held.isEmpty()) {
      return;
    }
    Map<String, Double> values = ScoreFigures.of(run, held, ofMeanModel);
    values.put(LearnerFigure.DISAGREEMENT.key(), scored.consensus().rms());
    // The metrics of an algorithm have their own names as keys.
    MetricSpread.of(held).forEach(each -> values.putIfAbsent(each.name(), each.mean()));
    double updates = (double) cluster.counters().get(LearnerCounter.UPDATES) / cluster.size();
    samples.add(
        new TrialCurve.Sample(
            cluster.nowNs() / 1e9,
            updates * run.steps().perUpdate(),
            cluster.network().bytes() / 1e6,
            values));
  }

  /** Returns the curve; none if the run was evaluated only at its end. */
  TrialCurve curve() {
    return samples.size() < 2 ? TrialCurve.NONE : TrialCurve.thinned(samples);
  }
}
