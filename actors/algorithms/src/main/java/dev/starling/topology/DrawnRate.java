package dev.starling.topology;

import dev.starling.random.RandomStream;

/**
 * Estimates the consensus rate of a random graph sequence by simulation, because it has no periodic
 * product to analyse.
 */
final class DrawnRate {
  private static final int MOST_ROUNDS = 1_000;
  private static final int LEAST_ROUNDS = 20;

  /** Work budget, in learners × rounds. */
  private static final int WORK = 20_000_000;

  private DrawnRate() {}

  /**
   * Returns the geometric mean, over the first rounds, of the factor by which one round shrinks the
   * consensus distance ‖x − mean(x)‖, for a random initial x.
   */
  static double perRound(MixingRounds rounds) {
    RandomStream random = RandomStream.named(0, "drawn-rate", 0);
    double[] x = new double[rounds.size()];
    for (int i = 0; i < x.length; i++) {
      x[i] = random.nextGaussian();
    }
    if (normalise(x) == 0) {
      return 0;
    }
    int count = Math.max(LEAST_ROUNDS, Math.min(MOST_ROUNDS, WORK / x.length));
    double sumOfLogs = 0;
    for (int round = 0; round < count; round++) {
      x = MixingMatrix.of(rounds, round).times(x);
      sumOfLogs += StrictMath.log(normalise(x));
    }
    return StrictMath.exp(sumOfLogs / count);
  }

  /** Centres x, scales it to unit norm, and returns the norm before scaling. */
  private static double normalise(double[] x) {
    double sum = 0;
    for (double value : x) {
      sum += value;
    }
    double squares = 0;
    for (int i = 0; i < x.length; i++) {
      x[i] -= sum / x.length;
      squares += x[i] * x[i];
    }
    double length = Math.sqrt(squares);
    for (int i = 0; i < x.length && length > 0; i++) {
      x[i] /= length;
    }
    return length;
  }
}
