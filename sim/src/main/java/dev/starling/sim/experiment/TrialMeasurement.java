package dev.starling.sim.experiment;

import java.util.Map;

/**
 * The result of a plan for one seed.
 *
 * @param figures the means over the repeats, indexed by {@link LearnerFigure} ordinal; NaN for
 *     metrics that the plan does not request
 * @param curve that of the first repeat
 * @param customMetrics the means of the metrics that a user's algorithm has recorded, by name
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record TrialMeasurement(
    double[] figures, TrialCurve curve, Map<String, Double> customMetrics) {
  TrialMeasurement(double[] figures, TrialCurve curve) {
    this(figures, curve, Map.of());
  }
}
