package dev.starling.sim.experiment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * The result of a plan for one seed.
 *
 * @param figures by key, including the metrics that a user's algorithm has recorded
 * @param recipe see {@link dev.starling.config.Recipe}
 */
public record TrialMeasurement(
    Map<String, Double> figures, TrialCurve curve, Map<String, String> recipe) {
  /** Creates a measurement without a recipe. */
  public TrialMeasurement(Map<String, Double> figures, TrialCurve curve) {
    this(figures, curve, Map.of());
  }

  public TrialMeasurement withRecipe(Map<String, String> used) {
    return new TrialMeasurement(figures, curve, used);
  }

  /** Runs the plan's repeats, and returns the means of their metrics, and the rest of the first. */
  public static TrialMeasurement mean(
      TrialPlan plan, long seed, LongFunction<TrialMeasurement> run) {
    List<TrialMeasurement> repeats =
        IntStream.range(0, plan.repeats()).mapToObj(k -> run.apply(plan.seed(seed, k))).toList();
    Map<String, Double> means = new HashMap<>();
    for (String key : repeats.get(0).figures.keySet()) {
      double mean = 0;
      for (TrialMeasurement each : repeats) {
        mean += each.figures.getOrDefault(key, Double.NaN) / repeats.size();
      }
      means.put(key, mean);
    }
    return new TrialMeasurement(means, repeats.get(0).curve, repeats.get(0).recipe);
  }

  /** Returns NaN for a metric that was not measured. */
  public double get(SweptFigure figure) {
    return figures.getOrDefault(figure.key(), Double.NaN);
  }

  public TrialMeasurement with(SweptFigure figure, double value) {
    Map<String, Double> all = new HashMap<>(figures);
    all.put(figure.key(), value);
    return new TrialMeasurement(all, curve, recipe);
  }
}
