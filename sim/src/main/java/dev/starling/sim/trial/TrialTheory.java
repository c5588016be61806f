package dev.starling.sim.trial;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.gossiprate.StalenessLaw;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.run.ChurnOptions;
import dev.starling.run.NetworkOptions;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.sim.VirtualOptions;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.SweptFigure;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Theoretical predictions for n learners on the complete graph, with updates at rate r and pushes
 * delivered at rate λ. Our own derivations:
 *
 * <pre>
 *   E[S] = r·H(n−1)/λ           half of that for exchange
 *   E max silence = H(n)/λ
 *   κ = λ·(2w·n/(n−1) − 2w²)    push with weight w, no updates; λ·n/(n−1) for exchange
 * </pre>
 *
 * and the moments of {@link QuadraticTheory}. On other graphs only the staleness is predicted. A
 * prediction is absent or NaN unless its assumptions hold. Immutable.
 */
final class TrialTheory {
  private final RunDescription run;
  private final VirtualOptions options;
  private final Optima optima;
  private final double arriving;

  /**
   * @param optima the learners' local optima; {@link Optima#NONE} if no metric needs them
   */
  TrialTheory(RunDescription run, VirtualOptions options, Optima optima) {
    this.run = run;
    this.options = options;
    this.optima = optima;
    arriving = (1 - run.faults().loss()) * (1 - options.network().loss());
  }

  Map<SweptFigure, Double> figures() {
    Map<SweptFigure, Double> figures = new HashMap<>();
    if (!hasTheory()) {
      return figures;
    }
    if (!run.topology().equals("complete")) {
      figures.put(LearnerFigure.STALENESS, stalenessOnGraph());
      return figures;
    }
    boolean push = run.gossip().protocol().equals("push");
    int n = run.learners();
    double w = weight();
    double lambda = run.gossip().rate() * arriving;
    double staleness =
        run.gossip().isFixedRate()
            ? RunLaw.of(run).staleness(meanUpdateRate(), push ? lambda : 2 * lambda)
            : stalenessUnderTarget();
    figures.put(LearnerFigure.STALENESS, staleness);
    figures.put(LearnerFigure.LOCAL_STALENESS, staleness);
    if (options.machines().count() > 1 && run.gossip().control().isOn()) {
      figures.put(LearnerFigure.TWO_LEVEL_RATIO, 1.0);
      return figures;
    }
    if (run.gossip().isOpportunistic()) {
      return figures;
    }
    if (!run.gossip().isFixedRate()) {
      figures.put(LearnerFigure.GOSSIP_RATIO, run.gossip().law().feedback() ? 1 / arriving : 1);
      return figures;
    }
    if (push) {
      figures.put(LearnerFigure.SILENCE, StalenessLaw.harmonic(n) / lambda);
    }
    if (!mixesPlainly()) {
      return figures;
    }
    figures.put(
        LearnerFigure.DECAY,
        push ? lambda * (2 * w * n / (n - 1) - 2 * w * w) : lambda * n / (n - 1));
    if (!optima.equals(Optima.NONE)) {
      quadratic(figures, lambda);
    }
    return figures;
  }

  /** Only the feedback makes up for lost pushes. */
  private double stalenessUnderTarget() {
    boolean hasFeedback = !run.gossip().isOpportunistic() && run.gossip().law().feedback();
    return hasFeedback || arriving == 1 ? run.gossip().stalenessTarget() : Double.NaN;
  }

  /** Returns whether a learner mixes whole models with a fixed weight, and does nothing else. */
  private boolean mixesPlainly() {
    AlgorithmSettings algorithm = run.gossip().algorithm();
    return !algorithm.keepsAverage() && !algorithm.isCustom() && !run.gossip().isCompressedPush();
  }

  /**
   * Returns NaN under a staleness target, where feedback between neighbours sets the rate; for an
   * exchange with loss, whose messages are retransmitted; and for a run within the burn-in.
   */
  private double stalenessOnGraph() {
    boolean isExchange = run.gossip().isExchange();
    if (!run.gossip().isFixedRate()
        || options.machines().count() > 0
        || (isExchange && arriving < 1)) {
      return Double.NaN;
    }
    RunLaw law = RunLaw.of(run);
    double mixRate = run.gossip().rate() * arriving * (isExchange ? 2 : 1);
    return measuredSeconds() > law.burnInSeconds(mixRate)
        ? law.staleness(meanUpdateRate(), mixRate)
        : Double.NaN;
  }

  /** Returns the expected time until the run ends or its fastest learner finishes. */
  private double measuredSeconds() {
    RunDescription.Limits limits = run.limits();
    double fastest = run.clock().updateRate() * Collections.max(run.clock().speeds());
    return Math.min(
        limits.seconds() > 0 ? limits.seconds() : Double.POSITIVE_INFINITY,
        limits.updates() > 0 ? limits.updates() / fastest : Double.POSITIVE_INFINITY);
  }

  private void quadratic(Map<SweptFigure, Double> figures, double lambda) {
    boolean evenRates = run.clock().speeds().stream().distinct().count() == 1;
    boolean plain =
        run.steps().schedule().equals("constant")
            && run.steps().optimizer().rule() == OptimizerSettings.Rule.SGD
            && run.steps().optimizer().weightDecay() == 0
            && run.gossip().protocol().equals("push");
    boolean onePiece = run.steps().atomic() || run.steps().perUpdate() == 1;
    if (plain && !evenRates) {
      figures.put(LearnerFigure.MEAN_MODEL, run.steps().pooled() ? 0 : weightedOptimum());
    }
    if (!plain || !evenRates || !onePiece || run.steps().pooled()) {
      return;
    }
    QuadraticTheory theory =
        QuadraticTheory.of(
            run.learners(),
            run.clock().updateRate(),
            lambda,
            weight(),
            new QuadraticTheory.Pull(
                run.steps().stepSize(),
                run.steps().perUpdate(),
                optima.meanSquare(),
                optima.variance() / run.steps().batch()));
    figures.put(LearnerFigure.PULL, theory.pull());
    figures.put(LearnerFigure.POWER, theory.power());
    figures.put(LearnerFigure.RMS_DISTANCE, Math.sqrt(theory.power()));
    figures.put(LearnerFigure.MEAN_POWER, theory.meanPower());
    figures.put(LearnerFigure.MEAN_MODEL, 0.0);
  }

  /**
   * Returns the mean of the local optima weighted by update rate, to which updates with a common
   * learning rate pull the models.
   */
  private double weightedOptimum() {
    double sum = 0;
    double weights = 0;
    for (int id = 0; id < run.learners(); id++) {
      double speed = run.clock().speedOf(id, run.learners());
      sum += speed * optima.of()[id];
      weights += speed;
    }
    return sum / weights;
  }

  private double meanUpdateRate() {
    double sum = 0;
    for (int id = 0; id < run.learners(); id++) {
      sum += run.clock().updateRate() * run.clock().speedOf(id, run.learners());
    }
    return sum / run.learners();
  }

  private boolean hasTheory() {
    // The law knows no pauses, and no links that delay or throttle pushes of a fixed rate.
    boolean hasMachineLinks = options.machines().count() > 1 && run.gossip().isFixedRate();
    return run.learners() > 1
        && !run.gossip().isByUpdates()
        && !hasMachineLinks
        && !options.bursts().hasPauses()
        && run.clock().isPaced()
        && run.gossip().mixing() instanceof GossipMixingRule.Uniform
        && options.churn().equals(ChurnOptions.NONE)
        && options.network().equals(NetworkOptions.PERFECT.withLoss(options.network().loss(), 0))
        && (run.gossip().rate() > 0 || !run.gossip().isFixedRate());
  }

  /** Returns the weight of uniform mixing; NaN for the other rules, which have no theory. */
  private double weight() {
    return run.gossip().mixing() instanceof GossipMixingRule.Uniform uniform
        ? uniform.weight()
        : Double.NaN;
  }
}
