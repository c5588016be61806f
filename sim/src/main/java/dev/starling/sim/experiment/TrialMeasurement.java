package dev.starling.sim.experiment;

/**
 * The result of a plan for one seed.
 *
 * @param figures the means over the repeats, indexed by {@link LearnerFigure} ordinal; NaN for
 *     metrics that the plan does not request
 * @param curve that of the first repeat
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record TrialMeasurement(double[] figures, LearningCurve curve) {}
