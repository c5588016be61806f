package dev.starling.measure;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Finds the learner with the worst model, with hysteresis: the choice changes only when another
 * learner is clearly worse. Gossiping models score so similarly that the worst would otherwise
 * change at every evaluation. Each learner's score is an exponential moving average that gives the
 * newest evaluation a weight of 1/8. Used by one thread.
 */
public final class ModelRanking {
  private static final double WEIGHT = 0.125;

  /** Noise margin for classification, in standard errors of the median accuracy. */
  private static final double CHANCE_OF_CLASSES = 2;

  /** Noise margin for regression, as a fraction of the median loss, whose variance is unknown. */
  private static final double CHANCE_OF_LOSS = 0.05;

  private final Map<Integer, Standing> learners = new HashMap<>();
  private boolean isOfClasses = true;
  private int named = -1;

  /**
   * @param error the misclassification rate, or the loss for regression
   */
  private record Standing(int learner, double error, long updates, boolean isDiverged) {}

  /**
   * Records an evaluation of one learner.
   *
   * @param accuracy NaN for regression
   * @param loss NaN if there was no model to evaluate, which leaves the ranking unchanged
   */
  public void add(int learner, double accuracy, double loss, long updates, boolean isDiverged) {
    isOfClasses = !Double.isNaN(accuracy) || (isOfClasses && Double.isNaN(loss));
    double error = isOfClasses ? 1 - accuracy : loss;
    Standing before = learners.get(learner);
    if (isDiverged || !Double.isFinite(error)) {
      if (isDiverged) {
        learners.put(learner, new Standing(learner, Double.NaN, updates, true));
      }
      return;
    }
    double mean =
        before == null || before.isDiverged
            ? error
            : before.error + WEIGHT * (error - before.error);
    learners.put(learner, new Standing(learner, mean, updates, false));
  }

  /** Removes a learner that has left. */
  public void forget(int learner) {
    learners.remove(learner);
  }

  /**
   * Returns the learner with the worst model; a diverged model ranks worst.
   *
   * @param samples size of the evaluation set; 0 if unknown
   */
  public WorstModel worst(int samples) {
    List<Standing> healthy = learners.values().stream().filter(each -> !each.isDiverged).toList();
    double error = median(healthy, Standing::error);
    double chance = isOfClasses ? chance(error, samples) : CHANCE_OF_LOSS;
    Standing worst =
        learners.values().stream()
            .max(
                Comparator.comparing(Standing::isDiverged)
                    .thenComparingDouble(each -> each.isDiverged ? 0 : each.error)
                    .thenComparing(Standing::learner, Comparator.reverseOrder()))
            .orElse(null);
    if (worst == null) {
      named = -1;
      return WorstModel.NONE;
    }
    Standing last = learners.get(named);
    boolean isLastStillBehind =
        last != null
            && last.isDiverged == worst.isDiverged
            && (last.isDiverged
                || (last.error >= error
                    && behind(worst.error, last.error) <= chance / CHANCE_OF_CLASSES));
    Standing reported = isLastStillBehind ? last : worst;
    named = reported.learner;
    List<Standing> others = healthy.stream().filter(each -> each.learner != named).toList();
    boolean isAlone = reported.isDiverged || others.isEmpty();
    return new WorstModel(
        named,
        reported.isDiverged,
        isOfClasses,
        isAlone ? 0 : behind(reported.error, median(others, Standing::error)),
        chance,
        samples,
        reported.updates,
        median(others, Standing::updates));
  }

  private static double chance(double error, int samples) {
    return samples == 0
        ? 0
        : CHANCE_OF_CLASSES * Math.sqrt(Math.max(error * (1 - error), 1.0 / samples) / samples);
  }

  private double behind(double error, double other) {
    return isOfClasses ? error - other : (error - other) / Math.abs(other);
  }

  /** Returns the median; NaN if empty. */
  static <T> double median(List<T> all, ToDoubleFunction<T> figure) {
    double[] sorted = all.stream().mapToDouble(figure).sorted().toArray();
    int middle = sorted.length / 2;
    if (sorted.length == 0) {
      return Double.NaN;
    }
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
