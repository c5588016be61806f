package dev.starling.algorithm;

import dev.starling.random.RandomStream;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import dev.starling.topology.Topologies;
import java.util.Arrays;
import java.util.List;

/**
 * SGD with noisy gradients of f_i(x) = h_i·|x − b_i|²/2, with h_i and b_i as waves around the ring
 * of learners, so that neighbours have alike data. The common optimum is 0, and all begin at 1.
 */
final class TeleportationRace {
  private static final int DIMENSIONS = 10;
  private static final double NOISE = 0.5;
  private static final double TARGET = 0.01;
  private static final int MOST_ROUNDS = 1_500;

  private final MixingRounds graph;
  private final MovingRings rings;
  private final double size;
  private final RandomStream noise;
  private final double[] curvature;
  private final double[] optimum;
  private double[][] models;

  /**
   * @param held models on the ring; 0 for one of each learner, which stays there
   */
  TeleportationRace(int learners, int held, double size, long seed) {
    rings = held == 0 ? null : new MovingRings(learners, List.of(held), seed);
    graph = held == 0 ? Topologies.parse("ring", learners, seed).rounds() : rings;
    this.size = size;
    noise = RandomStream.named(seed, "noise", 0);
    curvature = new double[learners];
    optimum = new double[learners];
    models = new double[learners][DIMENSIONS];
    double pull = 0;
    double all = 0;
    for (int i = 0; i < learners; i++) {
      double wave = StrictMath.cos(2 * Math.PI * i / learners);
      curvature[i] = 1 + 0.8 * wave;
      pull += curvature[i] * wave;
      all += curvature[i];
    }
    for (int i = 0; i < learners; i++) {
      optimum[i] = StrictMath.cos(2 * Math.PI * i / learners) - pull / all;
      Arrays.fill(models[i], 1);
    }
  }

  /** Rounds until the moving mean of |∇f(x̄)|² is at the target. */
  int roundsToTarget() {
    double moving = Double.NaN;
    for (int round = 0; round < MOST_ROUNDS; round++) {
      step(round);
      mix(round);
      double now = squaredGradient(round + 1);
      moving = round == 0 ? now : 0.9 * moving + 0.1 * now;
      if (moving <= TARGET) {
        return round + 1;
      }
    }
    return MOST_ROUNDS;
  }

  private boolean holds(int learner, long round) {
    return rings == null || rings.ringOf(learner, round) >= 0;
  }

  private void step(int round) {
    for (int i = 0; i < models.length; i++) {
      for (int d = 0; d < DIMENSIONS && holds(i, round); d++) {
        double gradient = curvature[i] * (models[i][d] - optimum[i]) + NOISE * noise.nextGaussian();
        models[i][d] -= size * gradient;
      }
    }
  }

  private void mix(int round) {
    double[][] mixed = new double[models.length][DIMENSIONS];
    for (int i = 0; i < models.length; i++) {
      MixingRow row = graph.row(i, round);
      for (int d = 0; d < DIMENSIONS; d++) {
        mixed[i][d] = row.own() * models[i][d];
        for (int index = 0; index < row.degree(); index++) {
          mixed[i][d] += row.weight(index) * models[row.neighbour(index)][d];
        }
      }
    }
    models = mixed;
  }

  /** The mean curvature is 1, and the common optimum 0: ∇f(x̄) = x̄. */
  private double squaredGradient(int round) {
    double square = 0;
    for (int d = 0; d < DIMENSIONS; d++) {
      double sum = 0;
      int count = 0;
      for (int i = 0; i < models.length; i++) {
        if (holds(i, round)) {
          sum += models[i][d];
          count++;
        }
      }
      square += sum / count * (sum / count);
    }
    return square;
  }
}
