package dev.starling.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.sim.trial.VirtualTrials;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SynchronousAveragingTest {
  private static final int LEARNERS = 4;
  private static final long UPDATES = 40;

  @Test
  void shouldSendAsManyBytesAsGossipAndEndInOneModel() {
    // An all-reduce sends 2·3/4 models per learner: 3 mini-batches at λ/r = 3, τ = 6 are as many.
    List<Double> measured = trial(3).run(1).measured();

    int parameters = 2;
    double gossip = LEARNERS * 3.0 * UPDATES * parameters * Float.BYTES;
    assertThat(measured.get(LearnerFigure.MEGABYTES.ordinal()) * 1e6)
        .isCloseTo(gossip, within(1e-9));
    // At the pooled optimum 0 the loss of the targets −1 and 1 is 1/2. 240 mini-batches are 80
    // rounds, so that the last one ends with the mean, and the worst learner is like all.
    double mean = measured.get(LearnerFigure.MEAN_LOSS.ordinal());
    assertThat(mean).isCloseTo(0.5, within(1e-6));
    assertThat(measured.get(LearnerFigure.WORST_LOSS.ordinal())).isCloseTo(mean, within(1e-9));
  }

  private static Trial trial(double gossipRate) {
    List<String> run =
        List.of(
            "run.learners=" + LEARNERS,
            "run.model=linear",
            "run.updates=" + UPDATES,
            "data.source=synthetic:two-means?samples=100",
            "data.split=ranges",
            "steps.tau=6",
            "steps.size=0.1",
            "steps.schedule=constant",
            "clock.kind=paced",
            "clock.update-rate=1",
            "gossip.capacity=fixed",
            "gossip.rate=" + gossipRate);
    Set<LearnerFigure> figures = Set.of(LearnerFigure.WORST_LOSS, LearnerFigure.MEAN_LOSS);
    TrialPlan plan =
        new TrialPlan(run, TrialMethod.SYNCHRONOUS, 0, 1, figures, List.of(), 0, null, 0);
    return new LearnerTrial(
        new VirtualTrials(), plan, Map.of(), List.of(LearnerFigure.values()), List.of());
  }
}
