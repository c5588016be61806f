package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.topology.Topologies;
import java.util.function.IntToDoubleFunction;

/**
 * Learners in rounds, in virtual time, with f_i(x) = (x − c_i)²/2 and exact gradients. Immutable.
 *
 * @param steps of one update
 * @param start of all models
 * @param optima c_i
 */
public record KnownProblem(
    int learners, String graph, int steps, double start, IntToDoubleFunction optima, long seed) {

  /** Five learners on a ring with weights 1/3, whose optima are 0 to 4, from 0. */
  public static final KnownProblem FIVE = new KnownProblem(5, "ring", 1, 0, learner -> learner, 7);

  /** As many learners, whose optima are their numbers. */
  public KnownProblem of(int changed) {
    return new KnownProblem(changed, graph, steps, start, optima, seed);
  }

  public KnownProblem on(String changed) {
    return new KnownProblem(learners, changed, steps, start, optima, seed);
  }

  public KnownProblem stepping(int changed) {
    return new KnownProblem(learners, graph, changed, start, optima, seed);
  }

  public KnownProblem withOptima(IntToDoubleFunction changed) {
    return new KnownProblem(learners, graph, steps, start, changed, seed);
  }

  public KnownProblem drawnWith(long changed) {
    return new KnownProblem(learners, graph, steps, start, optima, changed);
  }

  /** The same with 2 as the origin, near which float32 is finest. */
  public KnownProblem about2() {
    return new KnownProblem(
        learners, graph, steps, start - 2, learner -> optima.applyAsDouble(learner) - 2, seed);
  }

  /** All models after so many updates. */
  public double[] after(int updates, AlgorithmSettings algorithm, double size, double momentum) {
    LearnerSettings settings =
        LearnerSettings.defaults()
            .withUpdates(new UpdateSettings(steps, updates, false, UpdatePace.poisson(10)))
            .withOptimizer(new OptimizerSettings(StepSchedule.constant(size), momentum, 0))
            .withDivergence(
                new DivergenceSettings(1e15, 1e35, DivergenceSettings.Recovery.RESTART_FROM_PUSH))
            .withGossip(GossipSettings.rounds(algorithm));
    try (VirtualHost host =
        new VirtualHost(
            Topologies.parse(graph, learners, seed),
            learner -> settings,
            learner -> new QuadraticTask(start, optima.applyAsDouble(learner), 1, 7),
            0,
            seed)) {
      host.runUntil(10 * updates);
      double[] models = new double[learners];
      for (int i = 0; i < models.length; i++) {
        assertThat(host.learners[i].state()).isEqualTo(LearnerState.FINISHED);
        models[i] = host.learners[i].parameters().get(6);
      }
      return models;
    }
  }
}
