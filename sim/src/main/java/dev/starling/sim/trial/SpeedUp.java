package dev.starling.sim.trial;

import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/**
 * Converts the test loss of a run into its speed-up: the time that one learner needs for that loss,
 * divided by the run's time.
 *
 * <p>Reading that time off one long run would overstate it, because the learning rate has not
 * decayed in mid-run. The one learner therefore makes whole runs of 2^k times the duration, and k
 * is interpolated linearly in the loss. Each such run is made once, when needed. Thread-safe.
 */
public final class SpeedUp {
  private static final int MIN_DOUBLINGS = -4;
  private static final int MAX_DOUBLINGS = 6;

  private final double seconds;
  private final DoubleUnaryOperator lossOfOneLearner;
  private final Map<Integer, Double> lossByDoublings = new HashMap<>();

  /**
   * Creates the baseline for runs of {@code seconds}.
   *
   * @param lossOfOneLearner trains one learner for the given seconds, and returns its test loss
   */
  public SpeedUp(double seconds, DoubleUnaryOperator lossOfOneLearner) {
    this.seconds = seconds;
    this.lossOfOneLearner = lossOfOneLearner;
  }

  /**
   * Returns the speed-up, clipped to the range from 1/16 to 64. If the one learner stops improving
   * before it reaches {@code loss}, its best run counts, which gives a lower bound.
   *
   * @return 0 if {@code loss} is not finite, and NaN if the one learner diverges in equal time
   */
  public synchronized double at(double loss) {
    if (!Double.isFinite(loss)) {
      return 0;
    }
    if (!Double.isFinite(baseline(0))) {
      return Double.NaN;
    }
    int direction = loss < baseline(0) ? 1 : -1;
    int k = 0;
    while (k > MIN_DOUBLINGS && k < MAX_DOUBLINGS && baseline(k) != loss) {
      double share = (loss - baseline(k)) / (baseline(k + direction) - baseline(k));
      if (share > 0 && share <= 1) {
        return StrictMath.pow(2, k + direction * share);
      }
      if (direction > 0 && !(baseline(k + 1) < baseline(k))) {
        break;
      }
      k += direction;
    }
    return Math.scalb(1.0, k);
  }

  private double baseline(int doublings) {
    return lossByDoublings.computeIfAbsent(
        doublings, k -> lossOfOneLearner.applyAsDouble(Math.scalb(seconds, k)));
  }
}
