package dev.starling.ops.bench.lan;

import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * Hyperparameters of PyTorch, and a coordinate search for them on a logarithmic grid.
 *
 * @param period the steps between two averages of post-local SGD
 */
record Tuning(double learningRate, int period) {
  private static final Tuning START = new Tuning(0.002, 64);
  private static final int MAX_MOVES = 3;

  /**
   * Tunes the learning rate by factors of 2 and then, for several ranks, the period by factors of
   * 4. Calls {@code trial}, which returns a loss, at most once per point.
   */
  static Tuning search(int ranks, ToDoubleFunction<Tuning> trial) {
    Map<Tuning, Double> losses = new HashMap<>();
    ToDoubleFunction<Tuning> loss = point -> losses.computeIfAbsent(point, trial::applyAsDouble);
    Tuning best = descend(START::scaleRate, 2, loss);
    return ranks == 1 ? best : descend(best::scalePeriod, 4, loss);
  }

  private static Tuning descend(
      DoubleFunction<Tuning> scaled, double factor, ToDoubleFunction<Tuning> loss) {
    Tuning best = scaled.apply(1);
    for (int direction = -1; direction <= 1; direction += 2) {
      for (int move = 1; move <= MAX_MOVES; move++) {
        Tuning next = scaled.apply(StrictMath.pow(factor, direction * move));
        // This comparison ranks NaN, the loss of a diverged run, last.
        if (Double.compare(loss.applyAsDouble(next), loss.applyAsDouble(best)) >= 0) {
          break;
        }
        best = next;
      }
    }
    return best;
  }

  private Tuning scaleRate(double factor) {
    return new Tuning(learningRate * factor, period);
  }

  private Tuning scalePeriod(double factor) {
    return new Tuning(learningRate, (int) Math.round(period * factor));
  }
}
