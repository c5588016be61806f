package dev.starling.sim.trial;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.measure.LearnerScore;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.SettlingAnalysis;
import dev.starling.model.Evaluation;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.ScoreFigures;
import dev.starling.summary.RunMeasurements;
import dev.starling.summary.Settling;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The metrics that have one definition in virtual and in real time.
 *
 * @param rows needed only for the settling time and the overshoot
 * @param test the scores of the learners that have a model, including those that have diverged
 * @param pushes sent, whether delivered or not
 * @param bytes sent by all learners
 */
record RunFigures(
    RunMeasurements measured,
    List<MetricsRow> rows,
    List<LearnerScore> test,
    long pushes,
    long bytes) {

  /** Returns the scores and the other metrics that every run records, by key. */
  Map<String, Double> alwaysMeasured(Evaluation ofMeanModel) {
    Map<String, Double> values = ScoreFigures.of(measured.run(), test, ofMeanModel);
    Stream.of(LearnerFigure.values())
        .filter(figure -> figure.isAlwaysMeasured() && !figure.isScore())
        .forEach(figure -> values.put(figure.key(), get(figure)));
    // A learner that still waits for a model may be the worst.
    double[] accuracies = measured.test().stream().mapToDouble(LearnerScore::accuracy).toArray();
    values.put(
        LearnerFigure.WORST_ACCURACY.key(),
        100 * DoubleStream.of(accuracies).min().orElse(Double.NaN));
    return values;
  }

  /** Returns NaN for a score, and for a metric that needs a probe or further runs. */
  double get(LearnerFigure figure) {
    RunDescription run = measured.run();
    return switch (figure) {
      case STALENESS -> measured.staleness().mean();
      case LOCAL_STALENESS -> measured.window().stalenessLocal();
      case GOSSIP_RATIO ->
          pushes
              / (measured.seconds() * run.learners())
              / RunLaw.of(run).requiredGossipRate(run.clock().updateRate());
      case SETTLING -> settlingSeconds();
      case OVERSHOOT -> firstChange().overshoot();
      case DISAGREEMENT -> measured.consensusRms();
      case MEGABYTES -> bytes / 1e6;
      case SECONDS -> measured.seconds();
      case STEP_SIZE ->
          run.steps().optimizer().rule() == OptimizerSettings.Rule.TORCH_WITH_OWN_RATE
              ? Double.NaN
              : run.steps().stepSize();
      case UPDATES -> (double) measured.totals().get(LearnerCounter.UPDATES) / run.learners();
      case STEP_STALENESS -> measured.staleness().meanVersions() * run.steps().perUpdate();
      case STEPS_PER_UPDATE -> measured.totals().updateLength() * run.steps().perUpdate();
      default -> Double.NaN;
    };
  }

  /**
   * Returns the settling time or, if the run did not settle, the observed time as a lower bound.
   */
  private double settlingSeconds() {
    Settling.Change change = firstChange();
    return change.settlingSeconds() == null
        ? measured.seconds() - change.atSeconds()
        : change.settlingSeconds();
  }

  private Settling.Change firstChange() {
    return SettlingAnalysis.analyse(rows, measured.run()).changes().get(0);
  }
}
