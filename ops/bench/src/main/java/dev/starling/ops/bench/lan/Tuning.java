package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.comparison.Amount;
import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * Hyperparameters of a contender, and a coordinate search for them on a logarithmic grid.
 *
 * @param period the steps between two averages of post-local SGD; 0 for other methods
 */
record Tuning(double learningRate, int batch, int period) {
  static final Tuning START = new Tuning(0.008, 128, 0);
  static final Tuning START_WITH_PERIOD = new Tuning(START.learningRate, START.batch, 64);
  private static final int MAX_MOVES = 3;

  /**
   * Searches from this point: the batch size and then the learning rate by factors of 2, and then
   * any period by factors of 4. Calls {@code trial}, which returns a loss, at most once per point.
   */
  Tuning search(ToDoubleFunction<Tuning> trial) {
    Map<Tuning, Double> losses = new HashMap<>();
    ToDoubleFunction<Tuning> loss = point -> losses.computeIfAbsent(point, trial::applyAsDouble);
    Tuning best = descend(this::scaleBatch, 2, loss);
    best = descend(best::scaleRate, 2, loss);
    return descend(best::scalePeriod, 4, loss);
  }

  String text() {
    return "learning rate "
        + Amount.text(learningRate)
        + ", batch size "
        + batch
        + (period == 0 ? "" : ", period " + period);
  }

  private static Tuning descend(
      DoubleFunction<Tuning> scaled, double factor, ToDoubleFunction<Tuning> loss) {
    Tuning best = scaled.apply(1);
    for (int direction = -1; direction <= 1; direction += 2) {
      for (int move = 1; move <= MAX_MOVES; move++) {
        Tuning next = scaled.apply(StrictMath.pow(factor, direction * move));
        // This comparison ranks NaN, the loss of a diverged run, last.
        if (Double.compare(loss.applyAsDouble(next), loss.applyAsDouble(best)) < 0) {
          best = next;
        } else if (!Double.isNaN(loss.applyAsDouble(best))) {
          break;
        }
      }
    }
    return best;
  }

  private Tuning scaleBatch(double factor) {
    return new Tuning(learningRate, (int) Math.round(batch * factor), period);
  }

  private Tuning scaleRate(double factor) {
    return new Tuning(learningRate * factor, batch, period);
  }

  private Tuning scalePeriod(double factor) {
    return new Tuning(learningRate, batch, (int) Math.round(period * factor));
  }
}
